package dev.carabiner.client;

import dev.carabiner.internal.base.text.WatchedCredential;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The credential of a client: always the same one, or the current one of a supplier that replaces
 * credentials before they end.
 *
 * @param areNeverGivenUp whether the client goes on however long members refuse them
 */
record Credentials(ClientOptions options, Optional<Supplier<String>> source, boolean areNeverGivenUp) {
    Credentials(ClientOptions options, Optional<Supplier<String>> source) {
        this(options, source, false);
    }

    /**
     * The options with the current credential.
     *
     * @throws IllegalArgumentException if a header cannot carry the credential
     */
    ClientOptions current() {
        return source.map(from -> options.withCredential(from.get())).orElse(options);
    }

    boolean areWatched() {
        return source.filter(WatchedCredential.class::isInstance).isPresent();
    }

    /** Whether handshakes carry a credential. */
    boolean exist() {
        return source.isPresent() || options.credential().isPresent();
    }
}
