package dev.carabiner.internal.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.access.NewToken;
import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.server.GatewaySettings;
import dev.carabiner.internal.gateway.server.ScriptedGateways;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * Gives each test a {@link ShopMember}, and a browser to open its dashboard with. The test fails if
 * a script of the page does. All tests share one browser.
 */
@SuppressWarnings("NullAway.Init") // Set before each test.
final class ShopPage implements BeforeEachCallback, AfterEachCallback {
    Browser browser;
    ShopMember member;
    private Shared shared;
    private int faultsBefore;

    private record Shared(Vertx vertx, Path folder, Browser browser) implements AutoCloseable {
        static Shared start() {
            try {
                Vertx vertx = Vertx.vertx();
                Path folder = Files.createTempDirectory("dashboard");
                return new Shared(vertx, folder, Browser.start(vertx, folder));
            } catch (Exception failure) {
                throw new IllegalStateException("Chromium has not started", failure);
            }
        }

        @Override
        public void close() {
            try {
                browser.end();
                Await.result(vertx.fileSystem().deleteRecursive(folder.toString()));
                Await.result(vertx.close());
            } catch (Exception failure) {
                throw new IllegalStateException("Chromium has not ended", failure);
            }
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        Browser.require();
        shared = context.getRoot()
                .getStore(Namespace.GLOBAL)
                .computeIfAbsent(Shared.class, _ -> Shared.start(), Shared.class);
        browser = shared.browser();
        browser.show(1_280, "light");
        member = ShopMember.open(shared.vertx());
        faultsBefore = browser.faults().size();
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        if (member != null) {
            List<String> faults = browser.faults();
            browser.open("about:blank");
            member.close();
            assertThat(faults.subList(faultsBefore, faults.size())).isEmpty();
        }
    }

    void open() throws Exception {
        open("");
    }

    void open(String fragment) throws Exception {
        browser.open(member.page() + fragment);
    }

    static NewToken token(String subject, String... scopes) {
        return NewToken.of(subject, List.of(scopes), Optional.empty());
    }

    /** Replaces the member with one that accepts only these tokens. */
    void requireTokens(NewToken... tokens) throws Exception {
        changeTokens(tokens);
        member.close();
        member = ShopMember.open(shared.vertx(), ScriptedGateways.askingForTokens(ShopMember.SETTINGS, tokenFile()));
    }

    /** Replaces the member with one on the same port, whose settings this changes. */
    void restart(UnaryOperator<GatewaySettings> change) throws Exception {
        int port = URI.create(member.page()).getPort();
        member.close();
        member = ShopMember.open(shared.vertx(), change.apply(ShopMember.settings(port)));
    }

    /** Rewrites the token file, which the member reads within five seconds. */
    void changeTokens(NewToken... tokens) throws Exception {
        Files.writeString(
                tokenFile(), Stream.of(tokens).map(NewToken::yaml).collect(Collectors.joining("", "tokens:\n", "")));
    }

    Path tokenFile() {
        return shared.folder().resolve("tokens.yaml");
    }

    /** Waits until the page asks for a token, and enters this one. */
    void signIn(String token) throws Exception {
        browser.awaitText("login", "requires a token");
        browser.type("token", token);
        browser.click("#login button");
    }
}
