package dev.carabiner.internal.vertx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
final class PollsTest {
    @Test
    void until_aConditionThatHolds_completesAtOnce(Vertx vertx) {
        assertThat(Polls.until(vertx, () -> true).succeeded()).isTrue();
    }

    @Test
    void until_aConditionThatThrowsLater_fails(Vertx vertx) {
        Iterator<Boolean> answers = List.of(false, false).iterator();

        assertThatThrownBy(() -> Polls.until(vertx, answers::next).await(30, TimeUnit.SECONDS))
                .isInstanceOf(NoSuchElementException.class);
    }
}
