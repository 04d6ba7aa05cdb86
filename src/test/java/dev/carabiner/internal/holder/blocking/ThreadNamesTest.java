package dev.carabiner.internal.holder.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ThreadNamesTest {
    private static String after(String holder, String thread) {
        return ThreadNames.after(holder, new Thread(() -> {}, thread));
    }

    @Test
    void after_anyName_isATextThatMembersAccept() {
        assertThat(after("vm:1", "zoë-🔒")).isEqualTo("vm:1 [zoë-🔒]");
        assertThat(after("vm:1", "a\nb\u0085")).isEqualTo("vm:1 [a?b?]");
        assertThat(after("vm:1", "")).matches("vm:1 \\[#\\d+]");
        assertThat(after("h".repeat(250), "pool-🔒-7")).hasSize(256).endsWith("h [?-7]");
        assertThat(after("h".repeat(256), "main")).hasSize(256);
    }
}
