package dev.carabiner.internal.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.access.NewToken;
import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.server.ScriptedGateways;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The dashboard shows and offers only what its present access token allows. */
class DashboardTokenIT {
    @RegisterExtension
    final ShopPage page = new ShopPage();

    private final NewToken admin = ShopPage.token("root", "admin");

    /** All text of the page, also what is hidden. */
    private String everything() throws Exception {
        return page.browser.evaluate("document.body.textContent");
    }

    private void openAs(NewToken token) throws Exception {
        page.member.answer("lock.get", ShopDocuments.lock(1));
        page.open("#lock=lock/00001");
        page.signIn(token.token());
        page.browser.awaitText("lock-holders", "holder 1");
        page.browser.awaitText("members", "node-3");
    }

    private void refuseAllButOrders() {
        page.member.refuse(
                ErrorCode.FORBIDDEN,
                "not allowed",
                JsonObject.of("scope", "admin"),
                "cluster.get",
                "members.list",
                "ring.get",
                "lock.get");
        page.member.haveLocks(0);
    }

    @Test
    void revokedToken_leavesNothingForTheNext() throws Exception {
        NewToken clerk = ShopPage.token("clerk", "lock:read:orders/");
        page.requireTokens(admin, clerk);
        openAs(admin);
        page.member.operations.lastSession().events.accept("lock.changed", new JsonObject("""
                {"lock": "payroll/x", "state": "held", "holder": "billing", "token": 7, "cause": "granted"}"""));
        page.browser.awaitText("lock-events", "payroll/x");

        page.changeTokens(clerk);

        page.browser.awaitText("refused", "revoked");
        String signedOut = everything();
        refuseAllButOrders();
        page.signIn(clerk.token());
        page.browser.awaitText("locks-count", "0 locks in orders/");
        page.browser.awaitText("lock", "lacks the scope");
        assertThat(page.browser.text("where")).contains("signed in as clerk");
        assertThat(everything()).doesNotContain("holder 1", "payroll", "node-3");
        assertThat(signedOut).doesNotContain("signed in as", "holder 1");
        assertThat(page.browser.evaluate("localStorage.length + sessionStorage.length + ' ' + history.state"))
                .isEqualTo("0 null");
    }

    @Test
    void tokenThatLosesAScope_leavesNothingOfIt() throws Exception {
        NewToken reader = ShopPage.token("reader", "ring:read", "lock:read");
        page.requireTokens(reader);
        openAs(reader);
        refuseAllButOrders();

        Files.writeString(page.tokenFile(), "tokens:\n" + reader.yaml().replace("lock:read", "lock:read:orders/"));

        page.browser.awaitText("refused", "scopes");
        assertThat(everything()).doesNotContain("holder 1", "node-3");
    }

    @Test
    void tokenThatExpiresWhileTheMemberIsAway_isNotReplacedUnchecked_andLeavesNothing() throws Exception {
        NewToken ops =
                NewToken.of("ops", List.of("admin"), Optional.of(Instant.now().plusSeconds(3_600)));
        page.requireTokens(ops);
        // The page asks for the next token at once, and its token lasts until the test says otherwise.
        page.browser.open(page.member.page(), """
                const parse = Date.parse;
                window.left = 2000;
                Date.parse = text => parse(text) > Date.now() ? Date.now() + window.left : parse(text);""");
        page.signIn(ops.token());
        page.browser.awaitText("refused", "expires soon");
        page.browser.awaitText("locks-count", "47 locks");
        page.member.close();
        page.browser.awaitText("link", "Not connected");

        page.signIn(admin.token());
        page.browser.awaitText("refused", "cannot check");
        page.browser.evaluate("window.left = -1");

        page.browser.awaitValue("document.getElementById('locks') === null", "true");
    }

    @Test
    void identity_outlivesARestartOfTheMember_onlyIfThatAsksForTheTokenAgain() throws Exception {
        page.requireTokens(admin);
        openAs(admin);

        page.restart(settings -> ScriptedGateways.askingForTokens(settings, page.tokenFile()));
        page.browser.awaitText("cluster-events", "has reconnected");
        assertThat(page.browser.text("where")).contains("signed in as root");

        page.restart(settings -> settings);
        page.member.haveLocks(3);
        page.browser.awaitText("locks-count", "3 locks");
        assertThat(page.browser.text("where")).doesNotContain("signed in as");
    }

    @Test
    void back_bringsNothingOfAToken() throws Exception {
        page.requireTokens(admin);
        openAs(admin);

        // As when the browser takes the page from its back/forward cache.
        page.browser.evaluate("dispatchEvent(new PageTransitionEvent('pageshow', {persisted: true}))");

        page.browser.awaitText("refused", "Enter your token again");
        assertThat(everything()).doesNotContain("holder 1", "signed in as");
    }

    @Test
    void tokenThatWasRefused_worksOnceTheMemberHasReadIt() throws Exception {
        NewToken late = ShopPage.token("late", "admin");
        page.requireTokens(admin);
        page.open();
        page.signIn(late.token());
        page.browser.awaitText("refused", "refuses this token");

        page.changeTokens(admin, late);
        int port = URI.create(page.member.page()).getPort();
        Await.until("the member has read the token", () -> accepts(port, late));
        page.signIn(late.token());

        page.browser.awaitText("where", "signed in as late");
    }

    private static boolean accepts(int port, NewToken token) {
        try {
            String[] headers = {"Host: localhost:" + port, "Authorization: Bearer " + token.token()};
            return RawPeer.request(port, "GET", "/v1/cluster", "", headers).status() == 200;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Test
    void tokenThatExpiresSoon_isReplacedOnlyByOneThatCanContinue_andNothingIsLost() throws Exception {
        NewToken first = NewToken.of(
                "ops", List.of("lock:read:lock/"), Optional.of(Instant.now().plusSeconds(3_600)));
        NewToken wider = ShopPage.token("ops", "admin");
        page.requireTokens(first, wider, admin);
        // By the clock of the page, the token has two seconds left.
        page.browser.open(page.member.page(), """
                const parse = Date.parse;
                Date.parse = text => parse(text) > Date.now() ? Date.now() + 2000 : parse(text);""");
        page.signIn(first.token());
        page.browser.evaluate("document.getElementById('name').focus()");
        page.browser.awaitText("refused", "expires soon");
        assertThat(page.browser.evaluate("document.activeElement.id")).isEqualTo("name");
        page.browser.evaluate("window.isSamePage = true");

        page.signIn(admin.token());
        page.browser.awaitText("refused", "another subject");
        page.browser.awaitText("locks-count", "47 locks in lock/");
        page.signIn(wider.token());

        page.browser.awaitValue("document.getElementById('locks-count').textContent", "47 locks");
        assertThat(page.browser.evaluate("window.isSamePage")).isEqualTo("true");
    }

    @ParameterizedTest
    @CsvSource({"lock:read, ''", "admin, 'Drain,Break …'"})
    void token_isOfferedOnlyWhatItMayDo(String scope, String offered) throws Exception {
        NewToken token = ShopPage.token("ops", "ring:read", scope);
        page.requireTokens(token);
        openAs(token);
        page.browser.awaitText("health", "Healthy");

        assertThat(page.browser.evaluate("[...document.querySelectorAll(`#break, [aria-label='Drain a']`)]"
                        + ".filter(one => one.checkVisibility()).map(one => one.textContent)"))
                .isEqualTo(offered);
    }

    @Test
    void linkToTheMetrics_isOfferedOnlyIfItNeedsNoToken() throws Exception {
        String shown = "document.querySelector('[href=metrics]').checkVisibility()";
        page.open();
        page.browser.awaitText("health", "Healthy");
        assertThat(page.browser.evaluate(shown)).isEqualTo("true");

        page.requireTokens(admin);
        openAs(admin);

        assertThat(page.browser.evaluate(shown)).isEqualTo("false");
    }
}
