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
    private ClientOptions lastSent;

    Credentials(ClientOptions options, Optional<Supplier<String>> source) {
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
