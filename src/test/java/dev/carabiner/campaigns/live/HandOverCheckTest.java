package dev.carabiner.campaigns.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Lease;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class HandOverCheckTest {
    private final HandOverCheck check = new HandOverCheck();
    private final Set<Long> ended = new HashSet<>();

    @Test
    void granted_whileTheLeaseBeforeIsHeld_isAViolation() {
        check.granted(lease(1));
        check.granted(lease(2));

        assertThat(check.violations()).containsExactly("two holders: x, token 2 after 1");
    }

    @Test
    void granted_withALowerToken_isAViolation() {
        check.granted(lease(2));
        ended.add(2L);
        check.granted(lease(1));

        assertThat(check.violations()).containsExactly("the token has not risen: x, token 1 after 2");
    }

    @Test
    void granted_afterTheEndOfTheLeaseBefore_isAHandOver() {
        check.granted(lease(1));
        ended.add(1L);
        check.granted(lease(2));

        assertThat(check.violations()).isEmpty();
        assertThat(check.handOvers()).isOne();
    }

    private Lease lease(long token) {
        return (Lease) Proxy.newProxyInstance(
                Lease.class.getClassLoader(),
                new Class<?>[] {Lease.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "lock" -> "x";
                    case "token" -> token;
                    case "isHeld" -> !ended.contains(token);
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }
}
