package dev.carabiner.api.ways;

import dev.carabiner.LockOptions;
import java.time.Duration;

/** How long a caller is willing to wait. They are few, because each needs a method with {@code @WithLock}. */
enum Wait {
    NONE(0),
    TINY(1),
    SHORT(1_000),
    LONG(120_000);

    final long millis;

    Wait(long millis) {
        this.millis = millis;
    }

    LockOptions options() {
        return LockOptions.defaults().waitingFor(Duration.ofMillis(millis));
    }
}
