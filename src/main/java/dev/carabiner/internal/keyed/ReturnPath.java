package dev.carabiner.internal.keyed;

import org.jspecify.annotations.Nullable;

/** The way back to the sender of a message. Any thread may use it. Only the first response counts. */
public interface ReturnPath {
    void reply(KeyedContent response);

    void fail(int code, @Nullable String text);
}
