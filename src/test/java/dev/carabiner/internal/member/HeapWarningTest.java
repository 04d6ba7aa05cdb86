package dev.carabiner.internal.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.settings.ParsedOptions;
import org.junit.jupiter.api.Test;

final class HeapWarningTest {
    private final MemberSettings defaults = new MemberSettings(ParsedOptions.defaults());

    @Test
    void halfTheHeap_isNamedUnlessTheLimitIsHalvedToo() {
        assertThat(defaults.heapWarning(256 << 20).orElseThrow())
                .startsWith("heap: 256 MiB (expected: at least 512 MiB");
        assertThat(new MemberSettings(defaults.options().with("locks.memory", "16MiB")).heapWarning(256 << 20))
                .isEmpty();
    }

    @Test
    void enoughHeap_lessASurvivorSpace_isNotNamed() {
        assertThat(defaults.heapWarning(455 << 20)).isEmpty();
    }
}
