package dev.carabiner.internal.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.gateway.Await;
import dev.carabiner.ring.RingHash;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The dashboard in a browser: what people do with it, and whether everybody can. */
class DashboardUseIT {
    @RegisterExtension
    final ShopPage page = new ShopPage();

    private Browser browser;
    private ShopMember member;

    @BeforeEach
    void takeBrowserAndMember() {
        browser = page.browser;
        member = page.member;
    }

    private void open() throws Exception {
        browser.open(member.page());
    }

    private void openFirstLock() throws Exception {
        browser.click("#locks a");
        browser.awaitText("lock-holders", "1001");
    }

    @Test
    void manyLocksAndMembers_areAllThere_andASelectionStays() throws Exception {
        member.haveLocks(10_000);
        member.script("lock.get", ShopDocuments::lockNamed);
        member.haveMembers(100);
        open();
        browser.awaitText("locks-count", "10,000 locks");
        browser.awaitText("locks", "lock/00001");
        browser.awaitText("members", "node-100");

        browser.evaluate("getSelection().selectAllChildren(document.querySelector('#locks .holder'))");
        String left = timeLeft();
        while (timeLeft().equals(left)) {
            TimeUnit.MILLISECONDS.sleep(100); // The page shows other times each second.
        }
        assertThat(browser.evaluate("getSelection()")).isEqualTo("holder 1");

        browser.evaluate("document.getElementById('locks-view').scrollTop = 1e9");
        browser.awaitText("locks", "lock/10000");
        assertThat(Integer.parseInt(browser.evaluate("document.querySelectorAll('#locks > *').length")))
                .isLessThan(60);
    }

    @Test
    void searchAndLock_haveAnAddress_forLinksReloadAndTheBackButton() throws Exception {
        member.script("lock.get", args -> ShopDocuments.lock(42));
        open();
        browser.awaitText("locks-count", "47 locks");
        browser.type("name", "K/0004");
        browser.awaitText("locks-count", "8 locks");
        browser.type("holder", "r 42");
        browser.awaitText("locks-count", "1 of 8 locks");
        browser.click("nav [href='#ring-panel']");
        browser.click("#locks a");
        browser.awaitText("lock-holders", "1042");
        assertThat(browser.evaluate("location.hash")).isEqualTo("#name=K/0004&holder=r+42&lock=lock/00042");

        browser.reload();
        browser.awaitText("lock-holders", "1042");
        browser.awaitText("locks-count", "1 of 8 locks");
        browser.click("#lock .close");
        browser.awaitValue("location.hash", "#name=K/0004&holder=r+42");

        browser.evaluate("history.back()");
        browser.awaitText("lock-title", "lock/00042");
        browser.evaluate("history.back()");
        browser.awaitValue("document.getElementById('lock').open", "false");
        assertThat(browser.evaluate("document.getElementById('name').value")).isEqualTo("K/0004");
        browser.evaluate("history.back()");
        browser.awaitText("locks-count", "47 locks");
        assertThat(browser.evaluate("location.href + document.getElementById('name').value"))
                .isEqualTo(member.page());
    }

    @Test
    void address_carriesAnyName_asText() throws Exception {
        String name = "<img src=x> a+b&lock=c#d?%2F%zz/../\"'ü🔒";
        BlockingQueue<String> asked = new LinkedBlockingQueue<>();
        have(ShopDocuments.lock(1).put("lock", name));
        member.script("lock.get", args -> {
            asked.add(args.getString("lock"));
            return ShopDocuments.lock(1);
        });
        browser.open(member.page() + "#holder=%zz%&unknown&name");
        browser.awaitText("locks-count", "0 of 1 lock");
        browser.type("holder", "");
        browser.awaitText("locks", name);
        String link = browser.evaluate("document.querySelector('#locks a').href");

        browser.open("about:blank");
        browser.open(link);

        browser.awaitText("lock-holders", "1001");
        assertThat(browser.text("lock-title")).isEqualTo(name);
        assertThat(asked).containsOnly(name);
        assertThat(browser.evaluate("document.images.length")).isEqualTo("1");
    }

    @Test
    void search_findsALockBeyondThoseThatThePageLoads() throws Exception {
        member.script("lock.list", args -> ShopDocuments.page(args.containsKey("contains") ? 99_999 : 47, args));

        browser.open(member.page() + "#name=98765");

        browser.awaitText("locks", "lock/98765");
        assertThat(browser.text("locks-count")).isEqualTo("1 lock");
    }

    @Test
    void phone_showsTheLocksFirst_andTheNavigationEverywhere() throws Exception {
        browser.show(390, "light");
        open();
        browser.awaitText("locks", "lock/00001");
        browser.awaitText("health", "Healthy");

        assertThat(Double.parseDouble(browser.evaluate("document.getElementById('locks').getBoundingClientRect().top")))
                .isLessThan(500);
        assertThat(browser.evaluate("document.documentElement.scrollWidth <= innerWidth"))
                .isEqualTo("true");
        assertThat(browser.evaluate("document.querySelectorAll('[placeholder]').length"))
                .as("texts that look as if somebody had typed them")
                .isEqualTo("0");

        browser.click("nav [href='#members-panel']");
        browser.awaitValue("document.getElementById('members-panel').getBoundingClientRect().top < 130", "true");
        assertThat(browser.evaluate("[...document.querySelectorAll('nav a')].filter(link => {"
                        + " const { x, y, width, height } = link.getBoundingClientRect();"
                        + " return document.elementFromPoint(x + width / 2, y + height / 2) === link; }).length"))
                .isEqualTo("5");
    }

    @Test
    void numbersAndColoursOfMembers_doNotDependOnWhatThePageHasSeen() throws Exception {
        String badges = "[...document.querySelectorAll('#members .name, #locks > :first-child .owner')]"
                + ".filter(cell => !cell.querySelector('.unlisted')).map(cell => cell.querySelector('.badge'))"
                + ".map(badge => badge.className + ' ' + badge.textContent + ' '"
                + " + (badge.nextSibling.firstChild ?? badge.nextSibling).textContent).join()";
        String expected =
                "badge m0 1 B,badge m1 2 a,badge m2 3 node-3,badge m3 4 x:5901,badge m4 5 y:5901," + "badge m1 2 a";
        open();
        browser.awaitText("members", "node-2");
        browser.awaitText("locks", "lock/00001");

        member.answer("members.list", ShopDocuments.membersNamed("y:5901", "node-3", "a", "x:5901", "B"));
        browser.evaluate("document.dispatchEvent(new Event('visibilitychange'))");
        browser.awaitValue(badges, expected);

        browser.reload();
        browser.awaitValue(badges, expected);
    }

    private String timeLeft() throws Exception {
        return browser.evaluate("document.querySelector('#locks .left').textContent");
    }

    @ParameterizedTest
    @CsvSource({"1280, light", "1280, dark", "390, light", "390, dark"})
    void dashboard_hasNoSeriousObstacle(int width, String scheme) throws Exception {
        browser.show(width, scheme);
        member.answer("lock.get", ShopDocuments.lock(1));
        open();
        browser.awaitText("locks", "lock/00001");
        browser.awaitText("members", "node-3");
        try (InputStream axe = getClass().getResourceAsStream("/axe.min.js")) {
            browser.evaluate("(() => {" + new String(axe.readAllBytes(), UTF_8) + "\n})()");
        }
        assertThat(obstacles()).isEqualTo("serious: ");
        if (width < 400) {
            assertThat(
                            browser.evaluate(
                                    "[...document.querySelectorAll('a, button, select, summary, input:not([type=checkbox]),"
                                            + " label:has([type=checkbox])')].filter(one => one.checkVisibility() && !one.matches('.skip')"
                                            + " && one.getBoundingClientRect().height < 43.9).map(one => one.outerHTML).join()"))
                    .as("what is too small for a finger")
                    .isEmpty();
        }

        openFirstLock(); // Behind the dialog, axe checks nothing.
        assertThat(obstacles()).isEqualTo("serious: ");
    }

    private String obstacles() throws Exception {
        return browser.evaluate("'serious: ' + (await axe.run()).violations"
                + ".filter(({ impact }) => impact === 'serious' || impact === 'critical')"
                + ".map(({ id, nodes }) => id + ' at ' + nodes.map(({ target }) => target)).join('; ')");
    }

    @Test
    void breaking_namesTheTokensThatWereShown() throws Exception {
        AtomicReference<JsonObject> asked = new AtomicReference<>();
        member.answer("lock.get", ShopDocuments.lock(1));
        member.script("lock.break", args -> {
            asked.set(args);
            JsonObject lease = new JsonObject().put("token", 1_001).put("holder", "holder 1");
            return new JsonObject().put("broken", new JsonArray().add(lease));
        });
        open();
        browser.awaitText("locks", "lock/00001");
        openFirstLock();
        browser.click("#break");
        member.answer("lock.get", ShopDocuments.lock(2)); // The next holder is not meant.
        browser.awaitText("lock-holders", "1002");
        browser.type("reason", "stuck");
        browser.click("#break-go");

        browser.awaitText("break-result", "Broken: holder 1, token 1001");
        assertThat(asked.get())
                .isEqualTo(new JsonObject("{\"lock\": \"lock/00001\", \"tokens\": [1001], \"reason\": \"stuck\"}"));
    }

    @Test
    void draining_isAskedFirst_andMeansTheMemberOfTheRow() throws Exception {
        AtomicReference<JsonObject> asked = new AtomicReference<>();
        member.script("members.drain", args -> {
            asked.set(args);
            return args;
        });
        open();
        browser.awaitText("members", "node-2");
        browser.click("[aria-label='Drain node-2']");
        browser.awaitText("drain", "Drain node-2?");
        assertThat(asked).hasNullValue();
        browser.click("#drain-go");

        browser.awaitText("drain-result", "node-2 has left.");
        assertThat(asked.get()).isEqualTo(new JsonObject("{\"name\": \"node-2\"}"));
    }

    /** The page computes the ranges by itself, and must come to the same owners as the members. */
    @ParameterizedTest
    @CsvSource({"XXH3, 256", "MD5, 3"})
    void key_isAPointOnTheRing_inARangeOfItsOwner(RingHash hash, int virtualNodes) throws Exception {
        member.haveRing(3, ShopDocuments.ring(3, hash, virtualNodes));
        open();
        browser.awaitText("ring", "members");
        for (String key : List.of("user1", "user2", "user3", "user4", "user5", "")) {
            browser.type("key", key);
            browser.click("#lookup button");
            browser.awaitText("owner", "“" + key + "”");

            assertThat(browser.evaluate("document.querySelectorAll('#ring .pin').length"))
                    .isEqualTo("1");
            assertThat(browser.evaluate("document.querySelector('#owner .around :has(i)').className"))
                    .as("the range in which %s is", key)
                    .isEqualTo(browser.evaluate(
                            "document.querySelector('#owner .badge').className.replace('badge ', '')"));
        }
    }

    @Test
    void rangesThatMove_flash() throws Exception {
        open();
        browser.awaitText("ring", "3members");
        assertThat(flashing()).isEmpty();

        member.haveMembers(4);
        browser.evaluate("document.dispatchEvent(new Event('visibilitychange'))"); // The page asks again at once.

        browser.awaitText("ring", "4members");
        assertThat(flashing()).as("only the new member has got ranges").isEqualTo("node-4");
    }

    private String flashing() throws Exception {
        return browser.evaluate("[...document.querySelectorAll('#ring .flash[d^=M]')]"
                + ".map(path => path.textContent.replace(/:.*/, '')).join()");
    }

    @Test
    void memberThatBecomesUnreachable_isNotSaidToBeActive() throws Exception {
        open();
        Await.until("watched", () -> member.operations.calls.contains("watch.start"));

        member.operations.lastSession().events.accept("members.changed", new JsonObject("""
                {"changed": [{"name": "b"}], "members": [{"name": "b", "state": "active", "reachable": false}]}"""));

        browser.awaitText("cluster-events", "is now unreachable");
    }

    @Test
    void eventFilter_saysWhetherItHidesSomething() throws Exception {
        open();
        browser.awaitText("no-lock-events", "None since you opened this page.");
        Await.until("watched", () -> member.operations.calls.contains("watch.start"));
        member.operations.lastSession().events.accept("lock.changed", new JsonObject("""
                {"lock": "orders/42", "state": "held", "holder": "billing", "token": 7, "cause": "granted"}"""));
        browser.awaitText("lock-events", "granted to billing");

        browser.type("event-text", "shipping");

        browser.awaitText("no-lock-events", "The filter hides all events.");
        assertThat(browser.text("lock-events")).isEmpty();
    }

    private static JsonObject keptLock() {
        JsonObject lock = ShopDocuments.lock(1);
        lock.getJsonArray("holders").getJsonObject(0).put("kept", true).put("remaining", 7_530_000);
        return lock;
    }

    private void have(JsonObject lock) {
        member.answer("lock.get", lock);
        member.answer("lock.list", JsonObject.of("locks", JsonArray.of(lock)));
    }

    @Test
    void lockThatIsOnlyKept_saysSo_andForHowLong() throws Exception {
        have(ShopDocuments.lock(1));
        open();
        browser.awaitText("locks", "holder 1");
        openFirstLock();
        assertThat(browser.text("locks") + browser.text("lock")).doesNotContainIgnoringCase("kept", "released");

        have(keptLock());

        browser.awaitText("locks", "kept");
        assertThat(browser.text("locks")).contains("holder 1", "2 h 5 min");
        browser.awaitText("lock-state", "Kept for 2 h 5 min more");
        assertThat(browser.text("lock-holders"))
                .contains("kept, 2 h 5 min left", "minimum hold")
                .doesNotContain("Renewals");
    }

    @Test
    void lockWithAKeptLeaseAndAReader_isHeldByTheReader() throws Exception {
        JsonObject lock = keptLock().put("mode", "shared");
        lock.getJsonArray("holders").addAll(ShopDocuments.lock(2).getJsonArray("holders"));
        have(lock);
        open();

        browser.awaitText("locks", "holder 2 and 1 other (shared)");
        assertThat(browser.text("locks")).doesNotContain("kept");
        openFirstLock();
        assertThat(browser.text("lock")).contains("Held (shared)", "kept, 2 h 5 min left", "of 30 s left");
    }

    @Test
    void eventsOfDowngradeAndMinimumHold_areNotHiddenAsRenewals() throws Exception {
        open();
        Await.until("watched", () -> member.operations.calls.contains("watch.start"));
        JsonObject renewed = new JsonObject("""
                {"lock": "orders/42", "state": "held", "holder": "billing", "token": 7, "cause": "renewed"}""");
        for (JsonObject event : List.of(
                renewed,
                renewed.copy().put("mode", "shared"),
                renewed.copy().put("kept", true),
                renewed.copy().put("cause", "released"))) {
            member.operations.lastSession().events.accept("lock.changed", event);
        }

        browser.awaitText("lock-events", "no longer kept by billing, token 7, after ");
        assertThat(browser.text("lock-events"))
                .contains("released but kept by billing", "downgraded to shared by billing")
                .doesNotContain("renewed");
    }

    /** A request of one of the two clients on the page. */
    private record Acquire(JsonObject args, Promise<JsonObject> answer) {
        void grant(long token) {
            answer.complete(
                    args.copy().put("token", token).put("mode", "exclusive").put("waited", 0));
        }
    }

    @Test
    void tryIt_showsWhatHolderAndWaiterSee() throws Exception {
        BlockingQueue<Acquire> asked = new LinkedBlockingQueue<>();
        member.operations.scripts.put("lock.acquire", args -> {
            Acquire acquire = new Acquire(args, Promise.promise());
            asked.add(acquire);
            return acquire.answer.future();
        });
        member.script("lock.renew", args -> args.copy().put("ttl", 10_000));
        open();
        browser.awaitText("panes", "Holds nothing");
        browser.click(".pane button");
        asked.take().grant(7);
        browser.awaitText("panes", "token 7");
        browser.click(".pane + .pane button");
        Acquire waiting = asked.take();
        browser.awaitText("panes", "Has waited");
        browser.click(".pane button + button");
        browser.awaitText("panes", "released the lock");
        waiting.grant(8);

        browser.awaitText("panes", "token 8");
        assertThat(browser.evaluate("document.querySelector('.pane details').textContent"))
                .contains("sent {", "lock.acquire", "demo/try-it", "received {");
    }
}
