package dev.carabiner.internal.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SocketBacklogTest {
    private final BacklogBudget budget = new BacklogBudget(100_000);
    private final SocketBacklog backlog = new SocketBacklog(budget);

    @Test
    void budget_spentByOneSocket_leavesOthersTheirShareAndComesBack() {
        while (!backlog.isFull()) {
            backlog.add(message("lock.acquire", "a", "1", 60_000));
        }
        backlog.add(message("ping", "", "", 0));
        SocketBacklog other = new SocketBacklog(budget);
        other.add(message("lock.acquire", "a", "2", 60_000));

        assertThat(budget.isSpent()).isTrue();
        assertThat(backlog.mustPauseReading()).isFalse();
        assertThat(other.isFull()).isFalse();
        for (int i = 0; i < 20; i++) {
            other.add(message("lock.acquire", "a", "2", 0));
        }
        assertThat(other.mustPauseReading()).isTrue();
        backlog.clear();
        assertThat(other.mustPauseReading()).isFalse();
    }

    @Test
    void addUrgent_takesEarlierMessagesOfItsLeaseAlong() {
        QueuedMessage unrelated = added("lock.acquire", "a", "1", 60_000);
        QueuedMessage repeat = added("lock.acquire", "b", "1", 60_000);
        QueuedMessage renewal = message("lock.renew", "b", "1", 0);
        backlog.addUrgent(renewal);

        assertThat(drained()).containsExactly(repeat, renewal, unrelated);
    }

    @Test
    void sweep_endsWaitsAndLetsOthersPassWhereOrderAllows() {
        QueuedMessage waiting = added("lock.acquire", "a", "1", 60_000);
        QueuedMessage brief = added("lock.acquire", "b", "1", 10);
        QueuedMessage briefForSameLock = added("lock.acquire", "a", "3", 10);
        QueuedMessage sameLock = added("lock.acquire", "a", "2", 0);
        QueuedMessage sameLease = added("lock.release", "a", "1", 0);
        QueuedMessage otherLock = added("lock.acquire", "c", "1", 0);

        assertThat(backlog.sweep(999_000_000)).isEmpty();
        assertThat(backlog.sweep(1_000_000_000)).containsExactly(briefForSameLock, sameLock);
        assertThat(drained()).containsExactly(brief, otherLock, waiting, sameLease);
    }

    @Test
    void sweep_waitsOfABurstEndTogether_promotesOnlyFew() {
        for (int i = 0; i < 100; i++) {
            backlog.add(message("lock.acquire", "lock" + i, "1", 10));
        }

        assertThat(backlog.sweep(1_000_000_000)).hasSize(80);
        assertThat(backlog.sweep(2_000_000_000)).isEmpty();
        assertThat(drained()).hasSize(20);
    }

    private List<QueuedMessage> drained() {
        List<QueuedMessage> order = new ArrayList<>();
        while (!backlog.isEmpty()) {
            order.add(backlog.first());
            backlog.remove(backlog.first());
        }
        return order;
    }

    private QueuedMessage added(String op, String lock, String leaseId, long waitMillis) {
        QueuedMessage message = message(op, lock, leaseId, waitMillis);
        backlog.add(message);
        return message;
    }

    private static QueuedMessage message(String op, String lock, String leaseId, long waitMillis) {
        JsonObject args = JsonObject.of("lock", lock, "leaseId", leaseId, "wait", waitMillis);
        String text = JsonObject.of("id", 1, "op", op, "args", args).encode();
        return new QueuedMessage(text, ParsedMessage.of(JsonFrames.plain(), text), 0);
    }
}
