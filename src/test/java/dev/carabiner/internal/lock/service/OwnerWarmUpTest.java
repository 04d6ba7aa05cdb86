package dev.carabiner.internal.lock.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.rules.LockReply;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class OwnerWarmUpTest {
    @Test
    void run_takesThePathsOfASuccessor() {
        Stream<Class<?>> kinds = OwnerWarmUp.run().stream()
                .flatMap(reply -> reply instanceof LockReply.Each each ? each.replies().stream() : Stream.of(reply))
                .map(LockReply::getClass);

        assertThat(kinds).containsOnly(LockReply.Granted.class, LockReply.Renewed.class, LockReply.Released.class);
    }
}
