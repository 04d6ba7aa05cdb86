package dev.carabiner.internal.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.TestJvm;
import dev.carabiner.internal.base.text.ShellWords;
import dev.carabiner.internal.gateway.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard shows names as they were typed, and its commands work in a shell. */
class DashboardNamesIT {
    @RegisterExtension
    final ShopPage page = new ShopPage();

    /** The widths of the names in the list, which differ if people can tell these apart. */
    private static final String WIDTHS = "[...document.querySelectorAll('#locks .name a:first-child')]"
            + ".map(link => link.getBoundingClientRect().width)";

    private void haveLocksNamed(String... names) {
        JsonArray locks = new JsonArray();
        List.of(names).forEach(name -> locks.add(ShopDocuments.lock(1).put("lock", name)));
        page.member.answer("lock.list", JsonObject.of("locks", locks));
    }

    /** The text that a user gets who selects the element and copies it. */
    private String copy(String selector) throws Exception {
        return page.browser.evaluate(
                "(getSelection().selectAllChildren(document.querySelector('" + selector + "')), getSelection())");
    }

    @Test
    void namesThatDifferInWhatHasNoInk_lookDifferent() throws Exception {
        haveLocksNamed("a b", "a  b", "a b   ", "a\u00a0b", "a \u200bb");
        page.open();
        page.browser.awaitText("locks-count", "5 locks");
        page.browser.awaitValue(WIDTHS + ".length", "5");

        assertThat(page.browser.evaluate(WIDTHS).split(",", -1)).doesNotHaveDuplicates();
    }

    @Test
    void emojiAndScriptsWithJoiners_getNoMarks() throws Exception {
        haveLocksNamed(
                "\u2764\ufe0f love",
                "\ud83d\udc68\u200d\ud83d\udc69\u200d\ud83d\udc67",
                "1\ufe0f\u20e3",
                "\u0645\u06cc\u200c\u062e\u0648\u0627\u0647\u0645",
                "\u0915\u094d\u200d\u0937",
                "\u5c71\u7530\u3000\u592a\u90ce",
                "a\u200db");
        page.open();
        page.browser.awaitValue(WIDTHS + ".length", "7");

        assertThat(page.browser.evaluate(
                        "[...document.querySelectorAll('#locks .name .inkless')].map(one => one.closest('a').text)"))
                .isEqualTo("a\u200db");
    }

    @Test
    void name_isCopiedAsTyped_andReversesNoText() throws Exception {
        String name = " a  b ";
        JsonObject lock = ShopDocuments.lock(1);
        lock.getJsonArray("holders").getJsonObject(0).put("holder", "x\u202eyz");
        page.member.answer("lock.get", lock);
        page.open("#lock=+a++b+");
        page.browser.awaitText("lock-holders", "1001");

        assertThat(copy("#lock-title")).isEqualTo(name);
        assertThat(page.browser.evaluate("""
                (holder => {
                  const texts = document.createTreeWalker(holder, NodeFilter.SHOW_TEXT);
                  const last = texts.lastChild();
                  const [y, z] = [2, 1].map(back => {
                    const range = new Range();
                    range.setStart(last, last.length - back);
                    range.setEnd(last, last.length - back + 1);
                    return range.getBoundingClientRect().left;
                  });
                  return y < z;
                })(document.querySelector('#lock-holders b'))""")).as("y is left of z").isEqualTo("true");
    }

    @Test
    void tryIt_asksForTheNameAsTyped() throws Exception {
        page.open();
        page.browser.awaitText("panes", "Holds nothing");
        page.browser.type("try-lock", "a b ");

        page.browser.click(".pane button");

        Await.until("asked", () -> !page.member.operations.parked.isEmpty());
        assertThat(page.member.operations.parked).containsOnlyKeys("a b ");
    }

    @Test
    void commandOfADeadlock_breaksItsLease_whenPastedIntoAShell(@TempDir Path folder) throws Exception {
        String name = "--help  it's $HOME\u00a0\u202e!ü ";
        String command = "carabiner break --token 12 --reason deadlock -- " + ShellWords.quote(name);
        JsonObject wait = JsonObject.of("holder", "one", "lock", name, "waited", 5_000, "heldBy", JsonArray.of());
        JsonObject deadlock = JsonObject.of("waits", JsonArray.of(wait), "commands", JsonArray.of(command));
        Queue<JsonObject> asked = new ConcurrentLinkedQueue<>();
        page.member.answer("lock.deadlocks", JsonObject.of("deadlocks", JsonArray.of(deadlock)));
        page.member.script("lock.break", args -> {
            asked.add(args);
            return JsonObject.of("broken", JsonArray.of());
        });
        page.open();
        page.browser.awaitText("deadlocks-panel", "To end it");
        String copied = copy("#deadlocks-panel code");
        // Without it, the command would go to whatever listens on the default port.
        assertThat(copied).contains("--url " + page.member.page().replaceAll("/$", ""));
        assertThat(copied).as("what clipboards and terminals change").doesNotContain("\u00a0", "\u202e");

        // The shell gets the words that start the program as its arguments.
        Path script = Files.writeString(folder.resolve("pasted"), copied.replaceFirst("^carabiner", "\"\\$@\""));
        try (ChildProcess shell = ChildProcess.startUnder(List.of("sh", script.toString()), folder, Map.of())) {
            assertThat(shell.awaitExit(TestJvm.TIMEOUT)).as("%s", shell.err()).isZero();
        }

        assertThat(asked)
                .containsExactly(JsonObject.of("lock", name, "reason", "deadlock", "tokens", JsonArray.of(12)));
    }

    @Test
    void longNames_wrapOnAPhone() throws Exception {
        String name = "W".repeat(60);
        JsonObject lock = ShopDocuments.lock(1).put("owner", name).put("waiting", 1);
        lock.getJsonArray("holders").getJsonObject(0).put("holder", name);
        lock.getJsonArray("waiters").add(JsonObject.of("holder", name, "position", 1, "mode", "shared", "waited", 5));
        page.member.answer("lock.get", lock);
        page.member.answer("members.list", ShopDocuments.membersNamed("a", name));
        page.member.answer("lock.list", JsonObject.of("locks", JsonArray.of(lock)));
        JsonObject cluster = ShopDocuments.cluster("whole: all 3 voters are present", 1);
        cluster.getJsonObject("raft").put("leader", name);
        page.member.answer("cluster.get", cluster);
        page.browser.show(390, "light");
        page.open("#lock=" + name);
        page.browser.awaitText("lock-holders", "1001");
        page.browser.awaitText("members", name);
        page.browser.awaitText("health-facts", name);
        page.browser.awaitText("locks", name);
        page.browser.click("#break");
        page.browser.click("[aria-label='Drain " + name + "']");

        assertThat(page.browser.evaluate("[...document.querySelectorAll('html, dialog')]"
                        + ".filter(one => one.scrollWidth > one.clientWidth).map(one => one.id || 'page')"))
                .as("what is too wide")
                .isEmpty();
        assertThat(Double.parseDouble(page.browser.evaluate(WIDTHS)))
                .as("room for the lock's name")
                .isGreaterThan(60);
    }
}
