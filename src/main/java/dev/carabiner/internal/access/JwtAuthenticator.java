package dev.carabiner.internal.access;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.settings.AuthOptions.Jwt;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Identifies callers by JSON Web Tokens that an issuer has signed for this service. Checks the
 * signature before the claims, so a forger learns nothing about which claims would pass.
 */
final class JwtAuthenticator implements Authenticator {
    static final String SETTING = "auth.jwt.keys";

    private static final Logger LOG = System.getLogger(JwtAuthenticator.class.getName());

    private final List<String> algorithms;
    private final JwtClaims claims;
    private final Supplier<JwtKeys> keys;
    private final Optional<FetchedKeys> fetched;

    private JwtAuthenticator(
            List<String> algorithms, JwtClaims claims, Supplier<JwtKeys> keys, Optional<FetchedKeys> fetched) {
        this.algorithms = algorithms;
        this.claims = claims;
        this.keys = keys;
        this.fetched = fetched;
    }

    static Future<Authenticator> open(Vertx vertx, Jwt options, FetchedKeys.Times times) {
        List<String> algorithms = options.algorithms();
        Function<String, JwtKeys> parser = text -> parse(vertx, text, options);
        return Future.succeededFuture(options)
                .map(JwtClaims::new)
                .compose(claims -> options.keysAddress().isPresent()
                        ? FetchedKeys.open(vertx, options, times, parser)
                                .map(keys -> new JwtAuthenticator(algorithms, claims, keys::value, Optional.of(keys)))
                        : WatchedFile.open(vertx, SETTING, options.keys(), parser)
                                .map(keys -> new JwtAuthenticator(algorithms, claims, keys::value, Optional.empty())));
    }

    private static JwtKeys parse(Vertx vertx, String text, Jwt options) {
        JwtKeys keys = JwtKeys.parse(vertx, text, options.algorithms());
        if (keys.isEmpty() && options.keysAddress().isPresent()) {
            // An issuer always signs with some key, so this is a fault on its side.
            throw new IllegalArgumentException("an empty list (expected: at least one key)");
        }
        keys.warnings().forEach(warning -> LOG.log(Level.WARNING, "auth.jwt.keys: {0}", warning));
        return keys;
    }

    @Override
    public boolean isOpen() {
        return false;
    }

    @Override
    public Future<Void> prepare(String credential) {
        return fetched.filter(address -> namesUnknownKey(credential))
                .map(FetchedKeys::demand)
                .orElseGet(Future::succeededFuture);
    }

    private boolean namesUnknownKey(String credential) {
        try {
            return keys.get()
                    .candidates(SignedToken.parse(credential, algorithms))
                    .isEmpty();
        } catch (OperationFailure malformed) {
            return false; // No key would help.
        }
    }

    @Override
    public Caller authenticate(String credential, String from) {
        SignedToken token = SignedToken.parse(credential, algorithms);
        boolean accepted = keys.get().verify(token);
        Caller caller = claims.caller(token.claims(), Instant.now(), from);
        if (!accepted) {
            throw Authenticator.refused("a token with a claim of the wrong type", "the types of RFC 7519");
        }
        return caller;
    }

    /**
     * True until the token expires. Removing a key from the file does not end callers that are
     * already connected.
     */
    @Override
    public boolean isCurrent(Caller caller, Instant now) {
        return !caller.isExpiredAt(now);
    }
}
