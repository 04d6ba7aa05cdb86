package dev.carabiner.internal.entities.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.internal.keyed.ByteBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RequestSharesTest {
    private final RequestShares shares = new RequestShares(1L << 30);
    private final List<Runnable> taken = new ArrayList<>();

    private int flood(IntFunction<Runnable> request) {
        int before = taken.size();
        assertThatThrownBy(() -> IntStream.range(0, 11_000).mapToObj(request).forEach(taken::add))
                .hasMessageContaining("too many");
        return taken.size() - before;
    }

    @Test
    void flood_ofOneParty_takesMostOfTheRoom_andLeavesSomeToTheNext() {
        assertThat(flood(i -> shares.take("a", "slow", "key", 10))).isBetween(7_400, 7_600);
        assertThat(flood(i -> shares.take("a", "slow", "key" + i, 10))).isGreaterThan(500);
        assertThat(flood(i -> shares.take("b" + i, "slow", "key", 10))).isGreaterThan(1_000);
        assertThat(flood(i -> shares.take("c", "slow", "other", 10))).isGreaterThan(100);
        assertThat(flood(i -> shares.take("c", "quick", "key", 10))).isGreaterThan(100);

        taken.forEach(Runnable::run);
        assertThat(flood(i -> shares.take("a", "slow", "key", 1 << 20))).isEqualTo(24);
    }

    @Test
    void bytesAtAHost_ofOneKey_leaveRoomForAnother() {
        ByteBudget budget = new ByteBudget();

        assertThat(IntStream.range(0, 64)
                        .filter(i -> budget.take("hung", 1 << 20))
                        .count())
                .isEqualTo(58);
        assertThat(budget.take("other", 1 << 20)).isTrue();
        budget.free("hung", 1 << 20);
        assertThat(budget.take("hung", 1 << 20)).isTrue();
    }
}
