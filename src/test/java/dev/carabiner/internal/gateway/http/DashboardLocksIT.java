package dev.carabiner.internal.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the dashboard says about a lock is about that lock, and is either recent or says its age. */
class DashboardLocksIT {
    @RegisterExtension
    final ShopPage page = new ShopPage();

    private static JsonObject leaseOf(JsonObject lock) {
        return lock.getJsonArray("holders").getJsonObject(0);
    }

    @Test
    void locksWithEqualTokens_showTheirOwnHolders() throws Exception {
        page.member.script("lock.get", args -> {
            String name = args.getString("lock");
            JsonObject lock = ShopDocuments.lock(1).put("lock", name);
            leaseOf(lock).put("holder", "holder of " + name).put("metadata", JsonObject.of("job", "job of " + name));
            return lock;
        });
        page.open("#lock=orders/1");
        page.browser.awaitText("lock-holders", "holder of orders/1");

        page.browser.evaluate("location.hash = 'lock=orders/2'");

        page.browser.awaitText("lock-holders", "holder of orders/2");
        assertThat(page.browser.text("lock")).contains("job of orders/2").doesNotContain("orders/1");
    }

    @Test
    void integersInMetadata_keepAllTheirDigits() throws Exception {
        JsonObject lock = ShopDocuments.lock(1);
        leaseOf(lock).put("metadata", new JsonObject("""
                {"id": 1234567890123456789, "parts": [{"id": -9007199254740993}]}"""));
        page.member.answer("lock.get", lock);
        page.member.answer("lock.list", JsonObject.of("locks", JsonArray.of(lock)));
        page.open("#lock=lock/00001");

        page.browser.awaitText("lock-holders", "1234567890123456789");
        assertThat(page.browser.text("lock-holders")).contains("[{\"id\":-9007199254740993}]");
        page.browser.awaitText("locks", "holder 1");
    }

    /** Opens a page whose list of 200 locks takes so long that it is not read again by itself. */
    private void openWithSlowList(JsonObject first, String fragment) throws Exception {
        JsonObject list = ShopDocuments.page(200, JsonObject.of("count", 200));
        list.getJsonArray("locks").set(0, first);
        page.member.answer("lock.list", list);
        page.member.script("lock.get", ShopDocuments::lockNamed);
        page.browser.open(page.member.page() + fragment, """
                const [now, send] = [performance.now.bind(performance), WebSocket.prototype.send];
                const later = setTimeout;
                window.setTimeout = (action, delay) => delay < 7000 ? later(action, delay) : 0;
                let lost = 0;
                performance.now = () => now() + lost;
                WebSocket.prototype.send = function (text) {
                  lost += text.includes('lock.list') ? 1500 : 0;
                  send.call(this, text);
                };""");
        page.browser.awaitText("locks-count", "200 locks");
    }

    @Test
    void listThatIsReadSeldom_saysItsAge_andItsRowsInSightFollowRenewals() throws Exception {
        JsonObject endsSoon = ShopDocuments.lock(1);
        leaseOf(endsSoon).put("remaining", 500);
        openWithSlowList(endsSoon, "");

        page.browser.awaitValue("document.querySelector('#locks .left').textContent", "19 s");
        page.browser.awaitText("locks-count", " s old");
        page.browser.awaitText("glance", " s old");
    }

    @Test
    void leaseThatMayHaveBeenRenewed_isNotSaidToHaveEnded() throws Exception {
        JsonObject endsSoon = ShopDocuments.lock(1);
        leaseOf(endsSoon).put("remaining", 500);
        openWithSlowList(endsSoon, "");
        page.member.refuse(ErrorCode.UNAVAILABLE, "the owner did not answer", new JsonObject(), "lock.get");

        page.browser.awaitValue("document.querySelector('#locks .left').textContent", "unknown");
    }

    @Test
    void breaking_refreshesTheList() throws Exception {
        openWithSlowList(ShopDocuments.lock(1), "#lock=lock/00001");
        page.browser.awaitText("lock-holders", "holder 1");
        page.member.script("lock.break", _ -> {
            page.member.haveLocks(199);
            return JsonObject.of("broken", JsonArray.of(leaseOf(ShopDocuments.lock(1))));
        });

        page.browser.click("#break");
        page.browser.type("reason", "stuck");
        page.browser.click("#break-go");

        page.browser.awaitText("locks-count", "199 locks");
    }

    @Test
    void searchForAWaiter_saysWhichWaitersItCannotSee() throws Exception {
        List<JsonObject> waiters = IntStream.rangeClosed(1, 100)
                .mapToObj(place ->
                        JsonObject.of("holder", "waiter " + place, "position", place, "mode", "exclusive", "waited", 5))
                .toList();
        JsonObject lock =
                ShopDocuments.lock(1).put("waiters", new JsonArray(waiters)).put("waiting", 150);
        page.member.answer("lock.list", JsonObject.of("locks", JsonArray.of(lock)));

        page.open("#holder=waiter+120");

        page.browser.awaitText("locks-count", "50 waiters not searched");
        assertThat(page.browser.text("locks-none")).contains("first 100").doesNotContain("No lock matches");
    }
}
