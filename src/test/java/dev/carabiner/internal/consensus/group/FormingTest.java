package dev.carabiner.internal.consensus.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FormingTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final List<String> sent = new ArrayList<>();
    private final Forming forming = new Forming("b", (to, packet) -> sent.add(to + " " + packet));
    private long now;

    private void look(String... others) {
        forming.expire(now);
        forming.tick(List.of(others), 3, 3, true, now, 1_000);
    }

    private String group() {
        return sent.stream()
                .filter(each -> each.contains("Proposal"))
                .findFirst()
                .map(each -> each.replaceAll(".*group=|]", ""))
                .orElseThrow();
    }

    @Test
    void group_beginsOnlyWhenEnoughHaveTakenIt() {
        forming.onPromise("c", 7);
        forming.onPromise("d", 8);
        look("c", "d");
        assertThat(sent).hasSize(2).allMatch(each -> each.contains("Proposal"));

        assertThat(forming.onAccepted("c", group())).isEmpty();
        assertThat(forming.onAccepted("d", "another")).isEmpty();

        assertThat(forming.onAccepted("d", group()))
                .hasValueSatisfying(first -> assertThat(first.voters()).containsExactly("b", "c", "d"));
    }

    @Test
    void proposal_thatTooFewTake_isGivenUpAndThePromisesAreReturned() {
        forming.onPromise("c", 7);
        forming.onPromise("d", 8);
        look("c", "d");
        assertThat(forming.onAccepted("c", group())).isEmpty();
        sent.clear();

        now += 2 * SECOND;
        look("c", "d");

        assertThat(sent).containsExactlyInAnyOrder("c PromiseReturned[number=7]", "d PromiseReturned[number=8]");
        assertThat(forming.isFree()).isTrue();
    }

    @Test
    void promise_isGivenToOneAtATime() {
        look("a2", "c");
        assertThat(sent).containsExactly("a2 Promise[number=1]");
        sent.clear();

        look("a1", "a2", "c");
        assertThat(sent).containsExactly("a2 PromiseRecalled[number=1]");
        assertThat(forming.isFree()).isFalse();
        forming.onReturned("a2", 1);
        look("a1", "a2", "c");

        assertThat(sent).containsExactly("a2 PromiseRecalled[number=1]", "a1 Promise[number=2]");
    }

    @Test
    void promise_thatWasTakenUp_bindsUntilItsTimeIsOver() {
        look("a");
        forming.onProposal("a", 1, "1/a", now);
        assertThat(sent).last().isEqualTo("a ProposalAccepted[group=1/a]");
        assertThat(forming.awaits("a", "1/a")).isTrue();
        forming.recallPromise();
        assertThat(sent).last().isEqualTo("a ProposalAccepted[group=1/a]");

        now += 5 * SECOND;
        look();

        assertThat(forming.awaits("a", "1/a")).isFalse();
    }

    @Test
    void connection_thatEnds_endsAllThatWasAgreedOnIt() {
        look("a");
        assertThat(forming.isFree()).isFalse();

        forming.onDisconnected("a");

        assertThat(forming.isFree()).isTrue();
        forming.onPromise("c", 7);
        forming.onPromise("d", 8);
        forming.onDisconnected("d");
        look("c", "d");
        assertThat(sent).noneMatch(each -> each.contains("Proposal"));
    }
}
