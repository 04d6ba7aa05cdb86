package dev.carabiner.internal.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.access.NewToken;
import dev.carabiner.internal.base.text.ShellWords;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The dashboard in a browser: that it never shows something wrong as if it were right. */
class DashboardBrowserIT {
    private static final String LOST = "lost: no quorum, 1 of 3 voters are present,"
            + " missing 127.0.0.1:5902, 127.0.0.1:5903: nothing is granted, renewed or released. Stop all members";
    /** Makes the end of the member look like a crash: the page does not hear it say that it is leaving. */
    private static final String NO_FAREWELL = """
            window.WebSocket = class extends WebSocket {
              constructor(...given) {
                super(...given);
                this.addEventListener('message', it => it.data.includes('"leaving"') && it.stopImmediatePropagation());
              }
            };""";

    private static final String STATES = "[...document.querySelectorAll('#members .state')].map(it => it.textContent)";
    private static final String UP_FOR = "[...document.querySelectorAll('#members .age')].map(it => it.textContent)";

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

    @Test
    void lostMajority_isRed_withItsSentence() throws Exception {
        open();
        browser.awaitText("health", "Healthy");
        browser.awaitText("locks-count", "47 locks");
        browser.awaitText("ring", "members");
        assertThat(green()).contains("Live", "Healthy");

        member.answer("cluster.get", ShopDocuments.cluster(LOST, 0));

        browser.awaitText("health", "no lock is granted");
        assertThat(browser.text("health")).contains("Stop all members", "1 of 3");
        assertThat(browser.evaluate("document.getElementById('health').dataset.level"))
                .isEqualTo("bad");
        browser.awaitText("members", "no response");
        assertThat(browser.evaluate("document.querySelectorAll('#members [role=row][data-level=bad]').length"))
                .isEqualTo("2");
        assertThat(browser.text("link")).isEqualTo("No grants");
        assertThat(green()).isEmpty();
        assertThat(browser.text("ring-panel")).contains("may name members that are gone");
        assertThat(browser.evaluate(UP_FOR)).matches("\\d[^,]*,–,–");
    }

    /** The texts that the page shows in the colour of health. */
    private String green() throws Exception {
        return browser.evaluate("[...document.querySelectorAll('body *')].filter(one => one.checkVisibility()"
                + " && getComputedStyle(one).color === 'rgb(20, 113, 63)').map(one => one.textContent).join()");
    }

    @Test
    void memberWithoutAVote_isNotSaidToRun_whileTheQuorumIsLost() throws Exception {
        member.haveMembers(4);
        member.answer("cluster.get", ShopDocuments.cluster(LOST, 0));
        open();

        browser.awaitValue(STATES, "active,no response,no response,unknown");
    }

    @Test
    void certificateNearItsEnd_andTokenFilesThatDiffer_areNamed() throws Exception {
        JsonObject certificate =
                JsonObject.of("member", "b", "subject", "CN=<b>", "ends", "2027-01-31T00:00:00Z", "endsSoon", true);
        member.answer(
                "cluster.get",
                ShopDocuments.cluster("whole: all 3 voters are present", 1)
                        .put("certificates", JsonArray.of(certificate))
                        .put("tokenFiles", JsonArray.of(JsonArray.of("a", "b"), JsonArray.of("c"))));
        open();

        browser.awaitText("unusable", "Renew now: CN=<b> expires on 2027-01-31, at b.");
        browser.awaitText("unusable", "differ between [a, b] and [c]");
    }

    @Test
    void clusterId_isShown_ifTheMemberHasOne() throws Exception {
        JsonObject cluster = ShopDocuments.cluster("whole: all 3 voters are present", 1);
        member.answer("cluster.get", cluster.copy().put("clusterId", "6f1c2a9e"));
        open();
        browser.awaitText("cluster-id", "Cluster id 6f1c2a9e");

        member.answer("cluster.get", cluster);
        browser.awaitValue("document.getElementById('cluster-id').checkVisibility()", "false");
    }

    @Test
    void unusableFile_isNamed_forAsLongAsTheMemberSaysSo() throws Exception {
        JsonObject cluster = ShopDocuments.cluster("whole: all 3 voters are present", 1);
        member.answer("cluster.get", cluster.copy().put("unusableFiles", JsonArray.of("auth.tokens", "http.tls.key")));
        open();

        browser.awaitText("unusable", "The member a cannot use the source of auth.tokens, http.tls.key.");
        assertThat(browser.evaluate("document.title")).startsWith("! ");

        member.answer("cluster.get", cluster.copy().put("unusableFiles", JsonArray.of()));
        browser.awaitValue("document.getElementById('unusable').checkVisibility()", "false");
    }

    @Test
    void grace_isAWarningWithItsRest_thatHidesNoOutage() throws Exception {
        String title = "document.getElementById('health-title')?.textContent";
        JsonObject whole = ShopDocuments.cluster("whole: all 3 voters are present", 1);
        member.answer("cluster.get", whole.copy().put("grace", 84_200));
        open();

        browser.awaitValue(title, "Grace period: no lock is granted for another 1 min 25 s");
        browser.awaitText("link", "No grants");

        member.answer("cluster.get", ShopDocuments.cluster("parked: 1 voter", 0).put("grace", 80_000));
        browser.awaitValue(title, "Too few voters: no lock is granted");

        member.answer("cluster.get", whole);
        browser.awaitValue(title, "Healthy");
    }

    @Test
    void saturatedMember_isAWarning_thatHidesNoOutage() throws Exception {
        String title = "document.getElementById('health-title')?.textContent";
        JsonObject whole = ShopDocuments.cluster("whole: all 3 voters are present", 1);
        member.answer("cluster.get", whole.copy().put("saturated", true));
        open();

        browser.awaitValue(title, "The member a is saturated");
        assertThat(browser.evaluate("document.title")).startsWith("! ");

        member.answer("cluster.get", ShopDocuments.cluster("parked: 1 voter", 0).put("saturated", true));
        browser.awaitValue(title, "Too few voters: no lock is granted");

        member.answer("cluster.get", whole.copy().put("saturated", false));
        browser.awaitValue(title, "Healthy");
    }

    @Test
    void slowVoter_isAWarning_thatNamesIt() throws Exception {
        open();
        JsonObject cluster = ShopDocuments.cluster("whole: all are present", 1);
        cluster.getJsonObject("raft").put("slow", JsonArray.of("b"));

        member.answer("cluster.get", cluster);

        browser.awaitText("health", "Slow disk: b");
    }

    private static JsonObject withDirectories(String state, JsonArray missing, Object... durable) {
        JsonObject cluster = ShopDocuments.cluster(state, missing.isEmpty() ? 1 : 0);
        cluster.getJsonObject("raft")
                .put("group", "1/a")
                .put("missing", missing)
                .put("durable", JsonArray.of(durable));
        return cluster;
    }

    @Test
    void restartOfAll_isJudgedByTheDirectories_ifTheMemberNamesThem() throws Exception {
        open();
        browser.awaitText("health", "Healthy");
        assertThat(browser.text("health")).doesNotContain("Restart of all");

        member.answer("cluster.get", withDirectories("whole: all are present", JsonArray.of(), "a"));
        browser.awaitText("health-facts", "loses leases");
        browser.awaitText("members", "data directory");

        member.answer("cluster.get", withDirectories("whole: all are present", JsonArray.of(), "a", "node-2"));
        browser.awaitText("health-facts", "keeps leases");
    }

    @Test
    void durableVoters_thatAreMissingByName_markTheirOwnRows_andNeedNoNewBeginning() throws Exception {
        member.answer(
                "cluster.get",
                withDirectories("lost: start them", JsonArray.of("node-2", "node-3"), "a", "node-2", "node-3"));
        open();

        browser.awaitText("members", "no response");
        assertThat(browser.evaluate("document.querySelectorAll('#members [role=row][data-level=bad]').length"))
                .isEqualTo("2");
        assertThat(browser.text("members")).containsOnlyOnce("node-2");
        assertThat(browser.text("recovery")).isEmpty();
    }

    @Test
    void shortList_afterOneSlowResponse_isReadAgainSoon() throws Exception {
        open();

        assertThat(browser.evaluate("""
                await import('./dashboard/listing.js').then(({ lockSource }) => new Promise(resolve => {
                  let calls = 0;
                  const call = () => new Promise(respond => setTimeout(respond, 1500, { locks: [] }));
                  lockSource({ call }, [''], '').onChange(() => ++calls === 2 && resolve('read again'));
                  setTimeout(resolve, 25000, 'stale');
                }))""")).isEqualTo("read again");
    }

    @Test
    void longestWait_leavesOutStandbys() throws Exception {
        open();
        browser.awaitText("glance", "47");

        assertThat(browser.evaluate("""
                await import('./dashboard/glance.js').then(({ sumUp }) => {
                  const names = ['election/a', 'carabiner.partitions/a', 'carabiner.shards/a', 'elections', 'b'];
                  const locks = names.map((lock, i) => ({ lock, waiting: 1, waiters: [{ waited: 9000 - i }] }));
                  return sumUp(locks, Date.now()).longestLock;
                })""")).isEqualTo("elections");
    }

    @Test
    void locksOfPartitions_areFoldedIntoTheirGroup_untilTheyAreSearched() throws Exception {
        JsonArray locks = new JsonArray()
                .add(ShopDocuments.lock(1)
                        .put("lock", "carabiner.partitions/work/group")
                        .put("limit", 10_128));
        IntStream.range(0, 128)
                .forEach(number -> locks.add(
                        ShopDocuments.lock(number).put("lock", "carabiner.partitions/work/" + number + "-of-128")));
        locks.add(ShopDocuments.lock(2));
        member.script("lock.list", args -> JsonObject.of("locks", locks));
        open();

        browser.awaitText("locks", "+ 128");
        assertThat(browser.text("locks")).contains("lock/00002").doesNotContain("-of-128");
        browser.click("#locks .folded[href]");

        browser.awaitText("locks", "0-of-128");
    }

    @Test
    void hostsOfEntities_showTheirInstancesAndWaitingMessages() throws Exception {
        JsonObject group = ShopDocuments.lock(1)
                .put("lock", "carabiner.partitions/entities/accounts/group")
                .put("limit", 10_001);
        JsonObject host = JsonObject.of("member", "n1", "partitions", 1, "instances", 40, "waiting", 3, "open", true);
        member.script("lock.list", args -> JsonObject.of("locks", JsonArray.of(group)));
        member.script("entity.hosts", args -> JsonObject.of("entity", "accounts", "hosts", JsonArray.of(host)));

        open();

        browser.awaitText("partitions-panel", "40 instances, 3 waiting");
        assertThat(browser.text("partitions-panel")).contains("Host n1");
    }

    @Test
    void pageOpenedInAnOutage_knowsNothing_andHealsByItself() throws Exception {
        member.operations.scripts.remove("watch.start");
        member.refuse(ErrorCode.UNAVAILABLE, "the owner did not answer", new JsonObject(), "lock.list", "watch.start");
        open();

        browser.awaitText("locks-panel", "Unknown. Reason: the owner did not answer.");
        browser.awaitText("lock-events-note", "is not reporting these");
        assertThat(browser.text("locks-panel")).doesNotContain("No lock");
        assertThat(browser.text("glance")).contains("unknown").doesNotContain("0\n");

        member.operations.scripts.remove("watch.start");
        member.haveLocks(47);
        browser.awaitText("locks-count", "47 locks");
        browser.awaitText("glance", "47");
        assertThat(browser.text("locks-panel")).doesNotContain("Unknown", "did not answer");

        member.refuse(ErrorCode.UNAVAILABLE, "the owner did not answer", new JsonObject(), "lock.list");
        browser.awaitText("locks-panel", "old, from");
        assertThat(browser.text("locks")).contains("lock/00001");

        member.haveLocks(48);
        browser.awaitText("locks-count", "48 locks");
        assertThat(browser.text("locks-panel")).doesNotContain("old, from", "did not answer");
    }

    @Test
    void narrowToken_isToldWhichScopeItLacks() throws Exception {
        member.refuse(
                ErrorCode.FORBIDDEN,
                "not allowed",
                new JsonObject().put("scope", "ring:read"),
                "cluster.get",
                "members.list",
                "ring.get");
        member.refuse(
                ErrorCode.FORBIDDEN,
                "not allowed",
                new JsonObject().put("scope", "lock:read"),
                "lock.list",
                "watch.start");
        open();

        browser.awaitText("locks-panel", "Your token lacks the scope lock:read.");
        browser.awaitText("lock-events-note", "lock:read");
        for (String panel : List.of("health", "members-panel", "ring-panel")) {
            browser.awaitText(panel, "Your token lacks the scope ring:read.");
        }
        assertThat(browser.text("locks-panel")).doesNotContain("No lock");
        assertThat(browser.text("events-panel")).doesNotContain("None since");
    }

    @Test
    void memberThatAsksForAToken_getsTheOneThatIsEntered() throws Exception {
        NewToken token = NewToken.of("ops", List.of("lock:read:lock/"), Optional.empty());
        page.requireTokens(token);
        member = page.member;
        open();

        browser.awaitText("login", "requires a token");
        page.signIn("wrong");
        browser.awaitText("login", "The member refuses this token");
        page.signIn(token.token());

        browser.awaitText("locks-count", "47 locks in lock/");
        assertThat(browser.text("login")).isEmpty();
    }

    @Test
    void link_waitsForTheToken_andItsSearchCoversEachPrefixOfIt() throws Exception {
        List<String> scopes = List.of("lock:read:jobs/", "lock:read:lock/", "lock:read:lock/0");
        NewToken token = NewToken.of("ops", scopes, Optional.empty());
        page.requireTokens(token);
        member = page.member;
        member.answer("lock.get", ShopDocuments.lock(42));
        member.script(
                "lock.list",
                args -> ShopDocuments.page(args.getString("prefix", "").startsWith("lock/") ? 47 : 0, args));
        browser.open(member.page() + "#name=42&lock=lock/00042");

        browser.awaitText("login", "requires a token");
        assertThat(browser.evaluate("document.activeElement.id")).isEqualTo("token");
        assertThat(browser.text("lock")).isEmpty();
        page.signIn(token.token());

        browser.awaitText("lock-holders", "1042");
        browser.awaitText("locks-count", "1 lock in jobs/, lock/");
    }

    /** Returns the state of a cluster that waits for an operator. */
    private static JsonObject waitingFor(String survivor) {
        JsonObject cluster = ShopDocuments.cluster(
                "lost: waiting for an operator. Run: carabiner cluster --begin-anew " + ShellWords.quote(survivor), 0);
        cluster.getJsonObject("raft").put("survivor", survivor);
        return cluster;
    }

    @Test
    void beginningAnew_isAskedFirst_andMeansTheVoterThatWasShown() throws Exception {
        String name = "<b>it's $a";
        Queue<JsonObject> asked = new ConcurrentLinkedQueue<>();
        member.answer("cluster.get", waitingFor(name));
        member.refuse(ErrorCode.CONFLICT, "the voters have a leader", new JsonObject(), "cluster.beginAnew");
        open();

        browser.awaitText(
                "recovery-command",
                "cluster --url " + member.page().replaceAll("/$", "") + " --begin-anew " + ShellWords.quote(name));
        assertThat(browser.text("health-text")).isEqualTo("Waiting for an operator. Run:");
        browser.awaitText("members", "state lost");
        browser.click("#anew-ask");
        assertThat(browser.text("anew")).contains("from " + name + "?", "may be lost", "granted twice", "counter");
        assertThat(member.operations.calls).doesNotContain("cluster.beginAnew");
        browser.type("anew-reason", "drill");
        browser.click("#anew-go");
        browser.awaitText("anew-result", "The voters have a leader.");

        member.answer("cluster.get", waitingFor("other"));
        browser.awaitText("recovery-command", "other");
        member.script("cluster.beginAnew", args -> {
            asked.add(args);
            return JsonObject.of("group", "new");
        });
        browser.click("#anew-go");
        browser.awaitText("anew-result", "has begun anew");
        assertThat(asked).containsExactly(JsonObject.of("member", name, "reason", "drill"));

        member.answer("cluster.get", ShopDocuments.cluster("whole: all 3 voters are present", 1));
        browser.awaitText("health", "Healthy");
        assertThat(browser.text("recovery")).isEmpty();
    }

    @Test
    void memberThatCannotJoin_showsTheCommand_andTheButtonToAnAdminOnly() throws Exception {
        NewToken viewer = NewToken.of("viewer", List.of("ring:read"), Optional.empty());
        NewToken admin = NewToken.of("ops", List.of("admin"), Optional.empty());
        page.requireTokens(viewer, admin);
        member = page.member;
        member.operations.welcome = Optional.empty();
        member.answer("cluster.get", waitingFor("node-2"));
        member.answer("cluster.beginAnew", JsonObject.of("group", "new"));

        for (NewToken token : List.of(viewer, admin)) {
            open();
            browser.awaitText("login", "requires a token");
            page.signIn(token.token());
            browser.awaitText("recovery", "--begin-anew node-2");
            assertThat(browser.text("recovery"))
                    .contains("CARABINER_CREDENTIAL")
                    .doesNotContain(token.token());
            assertThat(browser.text("anew-ask")).isEqualTo(token.equals(admin) ? "Begin anew …" : "");
        }
        browser.click("#anew-ask");
        browser.type("anew-reason", "drill");
        browser.click("#anew-go");
        browser.awaitText("anew-result", "has begun anew from node-2");
    }

    @Test
    void firstMoments_raiseNoAlarm() throws Exception {
        // The page's clock stands still, so it can't have waited for too long.
        browser.open(member.page(), """
                const now = Date.now();
                Date.now = () => now;
                new MutationObserver(() => (window.alarm ??= document.body?.innerText.match(/not respond|not report/)))
                  .observe(document, { subtree: true, childList: true, characterData: true });""");
        browser.awaitText("health", "Healthy");
        browser.awaitText("locks-count", "47 locks");

        assertThat(browser.evaluate("window.alarm")).isEqualTo("null");
    }

    @Test
    void load_withoutGrants_isNoShortWait_andIsUnknownOnceTheMemberHangs() throws Exception {
        // The first two questions get the same answer, and later ones none.
        browser.open(member.page(), NO_FAREWELL + """
                let asked = 0;
                window.fetch = url => url !== 'metrics' || asked++ > 1 ? new Promise(() => {}) : Promise.resolve(
                  new Response('carabiner_wait_seconds_bucket{outcome="granted",le="+Inf"} 7'));""");
        browser.awaitText("glance", "no grants");

        member.close();

        browser.awaitText("health", "is not responding");
        assertThat(browser.text("glance")).doesNotContain("no grants");
    }

    @Test
    void memberThatIsGone_leavesLinksToTheOthers() throws Exception {
        browser.open(member.page(), NO_FAREWELL);
        browser.awaitText("members", "node-3");
        browser.awaitText("locks-count", "47 locks");

        member.close();

        browser.awaitText("health", "is not responding");
        assertThat(browser.evaluate("document.querySelector('#others a').href")).isEqualTo("http://127.0.0.2:8080/");
        browser.awaitText("locks-panel", "old, from");
    }

    @Test
    void memberThatIsGone_leavesNoClaim_andNoClockThatRunsOn() throws Exception {
        member.answer("lock.get", ShopDocuments.lock(1));
        browser.open(member.page() + "#lock=lock/00001", NO_FAREWELL);
        browser.awaitText("health-facts", "3 of 3");
        browser.awaitText("members", "node-3");
        browser.awaitText("locks", "lock/00001");
        browser.awaitText("lock-state", "Held");

        member.close();

        browser.awaitText("health", "is not responding");
        assertThat(browser.text("health")).doesNotContain("3 of 3", "Survives");
        assertThat(green()).isEmpty();
        assertThat(browser.evaluate(STATES)).isEqualTo("no response,unknown,unknown");
        assertThat(browser.evaluate(UP_FOR)).isEqualTo("–,–,–");
        assertThat(browser.text("members")).doesNotContain("votes", "Drain");
        assertThat(browser.text("lock-state")).isEqualTo("Last known: Held");
        assertThat(browser.text("lock-holders")).contains("20 s of 30 s left");
        assertThat(browser.evaluate("document.querySelector('#locks .left').textContent"))
                .isEqualTo("20 s");
        assertThat(browser.evaluate("document.querySelector('#others a').hash")).isEqualTo("#lock=lock/00001");
    }
}
