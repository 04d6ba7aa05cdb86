package dev.carabiner.internal.access;

import dev.carabiner.internal.vertx.FilesInUse;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Instant;

/** Identifies callers by API tokens. */
final class TokenAuthenticator implements Authenticator {
    private static final Logger LOG = System.getLogger(TokenAuthenticator.class.getName());
    private static final int WARNING_LIMIT = 20;
    private static final String EXPECTED = "an API token listed in auth.tokens";

    private final WatchedFile<TokenFile> file;

    TokenAuthenticator(WatchedFile<TokenFile> file) {
        this.file = file;
    }

    static Future<Authenticator> open(Vertx vertx, Path path) {
        return WatchedFile.open(vertx, "auth.tokens", path, text -> parse(vertx, text))
                .map(TokenAuthenticator::new);
    }

    private static TokenFile parse(Vertx vertx, String text) {
        TokenFile file = TokenFile.parse(text);
        new FilesInUse(vertx).setTokenDigest(file.digest());
        // Refusing the file for one scope would keep revoked tokens in force.
        file.entries().stream()
                .flatMap(entry -> entry.scopes().all().stream())
                .flatMap(scope -> Scope.misspelling(scope.toString()).stream())
                .distinct()
                .limit(WARNING_LIMIT)
                .forEach(scope -> LOG.log(Level.WARNING, "auth.tokens: taken literally: {0}", scope));
        return file;
    }

    @Override
    public boolean isOpen() {
        return false;
    }

    @Override
    public Caller authenticate(String credential, String from) {
        if (!ApiToken.hasForm(credential)) {
            throw Authenticator.refused("not an API token", EXPECTED);
        }
        Caller caller = file.value()
                .find(ApiToken.hash(credential))
                .map(entry -> entry.toCaller(from))
                .orElseThrow(() -> Authenticator.refused("an unknown API token", EXPECTED));
        if (caller.isExpiredAt(Instant.now())) {
            throw Authenticator.refused("an API token that has expired", EXPECTED);
        }
        return caller;
    }

    /**
     * False as soon as the token's entry is removed or changed. A caller that stays connected must
     * then authenticate again, and gets its new rights.
     */
    @Override
    public boolean isCurrent(Caller caller, Instant now) {
        return !caller.isExpiredAt(now)
                && file.value()
                        .find(caller.credential())
                        .filter(entry -> entry.toCaller(caller.from()).equals(caller))
                        .isPresent();
    }

    @Override
    public boolean isChanged(Caller caller, Instant now) {
        return file.value()
                .find(caller.credential())
                .filter(entry -> !entry.toCaller(caller.from()).isExpiredAt(now))
                .isPresent();
    }
}
