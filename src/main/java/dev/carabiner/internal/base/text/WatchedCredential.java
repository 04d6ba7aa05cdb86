package dev.carabiner.internal.base.text;

import java.util.function.Supplier;

/**
 * A supplier that a client also asks between handshakes, about once a second, to present a new credential on
 * its open socket. A user's supplier is asked only for handshakes, because it may make a token at each call.
 */
public interface WatchedCredential extends Supplier<String> {}
