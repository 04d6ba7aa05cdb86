package dev.carabiner.client;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * The credential for each handshake: always the same one, or the current one of a supplier that
 * replaces credentials before they expire. Owned by the context of the link.
 */
final class Credentials {
    private final ClientOptions options;
    private final Optional<Supplier<String>> source;
    private final boolean neverGivenUp;
    private ClientOptions lastSent;

    /** The credential of the options, for a client that does not end however long members refuse it. */
    static Credentials neverGivenUp(ClientOptions options) {
        return new Credentials(options, Optional.empty(), true);
    }

    Credentials(ClientOptions options, Optional<Supplier<String>> source) {
        this(options, source, false);
    }

    private Credentials(ClientOptions options, Optional<Supplier<String>> source, boolean neverGivenUp) {
        this.neverGivenUp = neverGivenUp;
        this.options = options;
        this.source = source;
        this.lastSent = options;
    }

    /**
     * The options with the current credential.
     *
     * @throws IllegalArgumentException if a header cannot carry the credential
     */
    ClientOptions next() {
        lastSent = current();
        return lastSent;
    }

    boolean areNeverGivenUp() {
        return neverGivenUp;
    }

    /** Whether handshakes carry a credential. */
    boolean exist() {
        return source.isPresent() || options.credential().isPresent();
    }

    /** Whether the current credential differs from the one sent last. */
    boolean isThereAnother() {
        try {
            return !current().credential().equals(lastSent.credential());
        } catch (RuntimeException none) {
            return false;
        }
    }

    private ClientOptions current() {
        return source.map(from -> options.withCredential(from.get())).orElse(options);
    }
}
