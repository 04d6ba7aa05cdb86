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
    private ClientOptions shown;

    Credentials(ClientOptions options, Optional<Supplier<String>> source) {
        this.options = options;
        this.source = source;
        this.shown = options;
    }

    /**
     * The options with the current credential.
     *
     * @throws IllegalArgumentException if a header cannot carry the credential
     */
    ClientOptions next() {
        shown = current();
        return shown;
    }

    /** Whether handshakes carry a credential. */
    boolean isSent() {
        return shown.credential().isPresent();
    }

    /** Whether the current credential differs from the one sent last. */
    boolean isThereAnother() {
        try {
            return !current().credential().equals(shown.credential());
        } catch (RuntimeException none) {
            return false;
        }
    }

    private ClientOptions current() {
        return source.map(from -> options.withCredential(from.get())).orElse(options);
    }
}
