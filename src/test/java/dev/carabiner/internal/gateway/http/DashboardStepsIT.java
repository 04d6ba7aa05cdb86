package dev.carabiner.internal.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The dashboard says what a dangerous step will do, and what has become of a member. */
class DashboardStepsIT {
    @RegisterExtension
    final ShopPage page = new ShopPage();

    private static JsonObject withVoters(String state, Object... voters) {
        JsonObject cluster = ShopDocuments.cluster(state, 0);
        cluster.getJsonObject("raft").put("voters", JsonArray.of(voters));
        return cluster;
    }

    private void askToDrain(String member) throws Exception {
        page.open();
        page.browser.awaitText("members", "votes");
        page.browser.click("[aria-label='Drain " + member + "']");
    }

    @Test
    void drain_saysThatAllGrantsStop_onceItWouldLeaveNoQuorum() throws Exception {
        askToDrain("node-2");
        page.browser.awaitText("drain-text", "tolerates fewer failures");

        page.member.answer("cluster.get", withVoters("degraded: 2 of 3 voters are present", "a", "node-2"));

        page.browser.awaitText("drain", "All grants stop");
        assertThat(page.browser.text("drain")).doesNotContain("fewer failures", "take over");
    }

    @Test
    void drain_countsNoMissingVoter_andNamesASpare() throws Exception {
        JsonObject cluster = withVoters("degraded: 2 of 3 voters are present", "a", "node-2", "node-3");
        cluster.getJsonObject("raft").put("missing", JsonArray.of("node-3"));
        JsonObject members = ShopDocuments.members(4);
        members.getJsonArray("members").forEach(member -> ((JsonObject) member).put("votes", true));
        page.member.answer("cluster.get", cluster);
        page.member.answer("members.list", members);

        askToDrain("node-2");

        page.browser.awaitText("drain", "All grants stop unless node-4 takes its place");
    }

    @Test
    void drain_ofAMemberThatDiesMeanwhile_isNoLongerOffered() throws Exception {
        askToDrain("node-3");
        JsonObject cluster = withVoters("degraded: 2 of 3 voters are present", "a", "node-2", "node-3");
        cluster.getJsonObject("raft").put("missing", JsonArray.of("node-3"));

        page.member.answer("cluster.get", cluster);

        page.browser.awaitText("drain", "node-3 is not responding");
        assertThat(page.browser.text("drain")).doesNotContain("All grants");
        assertThat(page.browser.evaluate("document.getElementById('drain-go').checkVisibility()"))
                .isEqualTo("false");
    }

    @Test
    void reasonOfSpaces_isNoReason() throws Exception {
        page.open();
        page.browser.awaitText("health", "Healthy");

        for (String field : List.of("reason", "anew-reason")) {
            String isValid = "document.getElementById('" + field + "').form.checkValidity()";
            page.browser.type(field, "   ");
            assertThat(page.browser.evaluate(isValid)).as(field).isEqualTo("false");
            page.browser.type(field, " a b ");
            assertThat(page.browser.evaluate(isValid)).as(field).isEqualTo("true");
        }
    }

    @Test
    void ownMemberThatLeavesInOrder_doesNotLookCrashed() throws Exception {
        page.open();
        page.browser.awaitText("members", "node-3");
        page.member.haveMembers(2);
        page.browser.evaluate("document.dispatchEvent(new Event('visibilitychange'))"); // The page asks again at once.
        page.browser.awaitText("members", "not in ring");

        page.member.close();

        page.browser.awaitText("health", "The member a has left");
        assertThat(page.browser.evaluate("document.querySelector('#members .state').textContent"))
                .isEqualTo("left");
        assertThat(page.browser.evaluate("document.body.innerText")).doesNotContain("not responding", "no response");
        assertThat(page.browser.text("others")).contains("node-2").doesNotContain("node-3");
    }

    @Test
    void voterThatIsBackBeforeTheListHasIt_isNotSaidToHaveLeft() throws Exception {
        JsonObject cluster = ShopDocuments.cluster("whole: all 3 voters are present", 1);
        cluster.getJsonObject("raft").put("leader", "node-3");
        page.member.answer("cluster.get", cluster);
        page.open();
        page.browser.awaitText("members", "leads");

        page.member.haveMembers(2);
        page.browser.evaluate("document.dispatchEvent(new Event('visibilitychange'))"); // The page asks again at once.

        page.browser.awaitText("members", "not in ring");
        assertThat(page.browser.text("members")).contains("leads").doesNotContain("left");
    }
}
