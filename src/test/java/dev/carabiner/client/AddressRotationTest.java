package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

final class AddressRotationTest {
    private static final List<String> IPS = List.of("127.0.0.1", "::1", "127.0.0.2", "127.0.0.3");

    private static AddressRotation of(int addresses, long seed) {
        List<Address> all = IntStream.range(0, addresses)
                .mapToObj(i -> Address.parse(URI.create("ws://member-" + i)))
                .toList();
        return new AddressRotation(all, new Random(seed));
    }

    @Test
    void moveOn_afterBeingSentOn_takesNoTime() {
        AddressRotation rotation = of(3, 1);
        Address before = rotation.current();

        assertThat(rotation.moveOn(true)).isZero();
        assertThat(rotation.current()).isNotEqualTo(before);
    }

    @Test
    void moveOn_afterBeingSentOn_scattersOverTheOtherGivenAddresses() {
        AddressRotation rotation = of(4, 1);
        Address leaving = rotation.current();
        Set<Address> chosen = new HashSet<>();

        for (int i = 0; i < 50; i++) {
            rotation.moveTo(leaving, "127.0.0.1");
            rotation.restartRounds();
            assertThat(rotation.moveOn(true)).isZero();
            chosen.add(rotation.current());
        }

        assertThat(chosen).hasSize(3).doesNotContain(leaving);
    }

    @Test
    void moveOn_withOneAddress_staysThereAndPauses() {
        AddressRotation rotation = of(1, 1);
        Address only = rotation.current();

        assertThat(rotation.moveOn(true)).isPositive().isLessThan(AddressRotation.FIRST_DELAY);
        assertThat(rotation.moveOn(true)).isBetween(Duration.ofMillis(100), Duration.ofMillis(200));
        assertThat(rotation.current()).isEqualTo(only);
    }

    @Property(tries = 200)
    void moveOn_inVain_asksEachInTurnAndPausesLongerEachRound(
            @ForAll @IntRange(min = 1, max = 7) int addresses, @ForAll long seed) {
        AddressRotation rotation = of(addresses, seed);
        for (int round = 0; round < 10; round++) {
            Set<Address> asked = new HashSet<>();
            long most = Math.min(AddressRotation.MAX_DELAY.toMillis(), AddressRotation.FIRST_DELAY.toMillis() << round);
            for (int i = 0; i < addresses; i++) {
                long pause = rotation.moveOn(false).toMillis();
                assertThat(pause).isBetween(round == 0 ? 0 : most / 2, most);
                asked.add(rotation.current());
            }
            assertThat(asked).hasSize(addresses);
        }
    }

    @Property(tries = 50)
    void moveOn_overAndOverAfterBeingSentOn_pausesToo(@ForAll @IntRange(min = 2, max = 5) int addresses) {
        AddressRotation rotation = of(addresses, 7);
        for (int i = 0; i < addresses; i++) {
            assertThat(rotation.moveOn(true)).isZero();
        }
        // If all members send each other's clients away, the clients must not go round in circles
        // without a delay.
        assertThat(rotation.moveOn(true)).isGreaterThanOrEqualTo(AddressRotation.FIRST_DELAY);
    }

    @Test
    void restartRounds_afterManyRounds_beginsAnew() {
        AddressRotation rotation = of(2, 3);
        IntStream.range(0, 20)
                .forEach(i -> assertThat(rotation.moveOn(false)).isLessThanOrEqualTo(AddressRotation.MAX_DELAY));
        rotation.restartRounds();

        assertThat(rotation.moveOn(false)).isLessThan(AddressRotation.FIRST_DELAY);
    }

    @Property(tries = 100)
    void choose_ofNamesWithSeveralIps_triesAllInTheFirstRound(
            @ForAll @IntRange(min = 1, max = 3) int names, @ForAll long seed) {
        AddressRotation rotation = of(names, seed);
        Set<String> tried = new HashSet<>();
        for (int i = 0; i < names * IPS.size(); i++) {
            String ip = rotation.choose(IPS);
            tried.add(rotation.current() + ip);
            assertThat(ip.contains(":")).as("the other version comes last").isEqualTo(i >= names * 3);
            assertThat(rotation.moveOn(false)).isLessThan(AddressRotation.FIRST_DELAY);
        }

        assertThat(tried).hasSize(names * IPS.size());
        assertThat(rotation.hasOthers()).isTrue();
    }

    @Property(tries = 50)
    void choose_afterAMemberEnded_neverReturnsToItAtOnce(@ForAll long seed) {
        AddressRotation rotation = of(1, seed);
        String last = rotation.choose(IPS);
        for (int i = 0; i < 20; i++) {
            if (i % 7 == 0) {
                rotation.restartRounds();
            }
            var _ = rotation.moveOn(false);
            String next = rotation.choose(IPS);
            assertThat(next).isNotEqualTo(last);
            last = next;
        }
    }

    @Test
    void here_ofManyClients_spreads() {
        Set<Address> first = new HashSet<>();
        for (int seed = 0; seed < 100; seed++) {
            first.add(of(3, seed).current());
        }

        assertThat(first).hasSize(3);
    }

    @Test
    void choose_afterAMoveAndItsEnd_takesTheOtherIpAddress() {
        Address name = Address.parse(Address.uri("ws://locks.test"));
        AddressRotation moved = new AddressRotation(List.of(name), () -> 0L);
        List<String> ips = List.of("127.0.0.1", "127.0.0.2");
        assertThat(moved.choose(ips)).isEqualTo("127.0.0.1");

        moved.moveTo(name, "127.0.0.2");
        moved.restartRounds();

        assertThat(moved.choose(ips)).isEqualTo("127.0.0.1");
    }

    @Test
    void overlapDelay_isAQuarterOfASecond_untilTheLastAddressOfTheFirstRound() {
        AddressRotation three =
                new AddressRotation(Address.allOf(ClientOptions.of("ws://a", "ws://b", "ws://c")), () -> 0L);

        for (int moves = 0; moves < 7; moves++) {
            assertThat(three.overlapDelay())
                    .isEqualTo(moves < 2 ? Optional.of(Duration.ofMillis(250)) : Optional.empty());
            var _ = three.moveOn(false);
        }
    }
}
