package dev.carabiner.internal.gateway.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.ClientSide;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientRatesTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    @Test
    void take_overTheRate_isTooManyWithTheTimeToWait() {
        ClientRates rates = new ClientRates(OptionalInt.of(2), OptionalInt.of(2));
        rates.take(client("10.0.0.1"), 0);
        rates.take(client("10.0.0.1"), 0);

        assertThatThrownBy(() -> rates.take(client("10.0.0.1"), 0))
                .isInstanceOfSatisfying(OperationFailure.class, refused -> {
                    assertThat(refused.code().label()).isEqualTo("too_many");
                    assertThat(refused)
                            .hasMessage("requests: too many (expected: at most 2 per second from one client)");
                    assertThat(refused.details().getLong("retryAfter")).isEqualTo(1);
                });
        rates.take(client("10.0.0.2"), 0); // This request is from another client, which must not matter.
        rates.take(client("10.0.0.1"), SECOND / 2);
    }

    @Test
    void borrow_ofManySocketsOfOneClient_isRefusedOnceTheyAreASecondAhead() {
        ClientRates rates = new ClientRates(OptionalInt.of(4), OptionalInt.of(4));
        for (int i = 0; i < 4; i++) {
            assertThat(rates.borrow(client("10.0.0.1"), 0)).hasValue(0);
        }
        for (int i = 1; i <= 4; i++) {
            assertThat(rates.borrow(client("10.0.0.1"), 0)).hasValue(i * SECOND / 4);
        }
        assertThat(rates.borrow(client("10.0.0.1"), 0)).isEmpty();
        assertThat(rates.borrow(client("10.0.0.2"), 0)).hasValue(0);
    }

    @Test
    void subject_hasItsOwnRate_butLogsInAtThatOfAnAddress() {
        ClientRates rates = new ClientRates(OptionalInt.of(1), OptionalInt.of(10));
        ClientKey subject = new ClientKey("subject billing");
        for (int i = 0; i < 10; i++) {
            rates.take(subject, 0);
        }
        rates.takeLogin(subject, 0);

        assertThatThrownBy(() -> rates.take(subject, 0)).hasMessageContaining("at most 10 per");
        assertThatThrownBy(() -> rates.takeLogin(subject, 0)).hasMessageContaining("at most 1 per");
        assertThat(rates.borrowLogin(subject, 0)).hasValue(SECOND);
    }

    @Test
    void none_letsEverythingPassAndRemembersNoClient() {
        ClientRates rates = new ClientRates(OptionalInt.empty(), OptionalInt.empty());
        for (int i = 0; i < 10_000; i++) {
            rates.take(client("10.0.0.1"), 0);
            assertThat(rates.borrow(client("10.0.0.1"), 0)).hasValue(0);
        }
        assertThat(rates.clients()).isZero();
    }

    @Test
    void table_full_dropsTheClientThatHasUsedLeast() {
        ClientRates rates = new ClientRates(OptionalInt.of(1), OptionalInt.of(1), 2);
        rates.take(client("10.0.0.2"), 0);
        rates.take(client("10.0.0.1"), SECOND / 2);
        rates.take(client("10.0.0.3"), SECOND / 2); // This drops 10.0.0.2.

        assertThat(rates.clients()).isEqualTo(2);
        assertThatThrownBy(() -> rates.take(client("10.0.0.1"), SECOND / 2)).isInstanceOf(OperationFailure.class);
        rates.take(client("10.0.0.2"), SECOND / 2);
        assertThat(rates.clients()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, 10.0.0.1",
        "::ffff:10.0.0.1, 10.0.0.1",
        "::ffff:a00:1, 10.0.0.1",
        "2001:db8::1, 20010db800000000/64",
        "2001:db8:0:0:ffff::9, 20010db800000000/64",
        "2001:db8:0:1::1, 20010db800000001/64"
    })
    void key_ofAnAddress(String address, String key) {
        assertThat(client(address).text()).isEqualTo(key);
    }

    private static ClientKey client(String address) {
        return new ClientSide(Optional.of(address), address, false, Optional.empty(), "").key();
    }
}
