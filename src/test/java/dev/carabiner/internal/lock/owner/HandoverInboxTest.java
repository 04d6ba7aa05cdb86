package dev.carabiner.internal.lock.owner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.messages.MemberMessage.HandedOver.HandoverState;
import dev.carabiner.internal.lock.rules.LeaseTombstone;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.SoftTransfer;
import dev.carabiner.internal.lock.rules.SoftTransfer.MovedTombstone;
import dev.carabiner.internal.lock.rules.SoftTransfer.MovedWait;
import dev.carabiner.internal.lock.rules.Ticket;
import dev.carabiner.internal.lock.service.LockTestCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests handovers of which parts come late or never. The first two parts contain one wait each, the
 * other two one tombstone each.
 */
final class HandoverInboxTest {
    private static final SoftTransfer TRANSFER =
            new SoftTransfer(List.of(waiting("a", 1), waiting("b", 2)), List.of(ended("c"), ended("d")), 0);

    private final HandoverInbox inbox = new HandoverInbox();

    private static MovedWait waiting(String id, long sequence) {
        return new MovedWait(
                new LockCommand.Wait(1, LockTestCluster.request(id), new Ticket(1, sequence), 0), "coordinator");
    }

    private static MovedTombstone ended(String id) {
        return new MovedTombstone(
                LockTestCluster.key(id), "", LeaseTombstone.End.EXPIRED, Optional.empty(), "", List.of(), 0);
    }

    private void add(String commitId, int... parts) {
        List<HandoverState> all =
                HandoverState.whole(commitId, TRANSFER, Map.of()).inParts(1);
        for (int part : parts) {
            inbox.add(all.get(part));
        }
    }

    private Optional<SoftTransfer> received() {
        return inbox.received("m1:1").map(HandoverState::transfer);
    }

    private boolean isWhole() {
        return inbox.isComplete(
                HandoverState.whole("m1:1", TRANSFER, Map.of()).inParts(1).get(0));
    }

    @Test
    void received_allPartsInAnyOrder_isWhatWasHandedOver() {
        add("m1:1", 3, 1, 1, 0);
        assertThat(isWhole()).isFalse();
        add("m1:1", 2);
        assertThat(isWhole()).isTrue();
        assertThat(received()).contains(TRANSFER);
    }

    @Test
    void received_withoutSomeOfTheWaits_isNothing() {
        add("m1:1", 0, 2, 3);
        assertThat(received()).isEmpty();
    }

    @Test
    void received_withoutSomeOfTheTombstones_hasTheRest() {
        add("m1:1", 0, 1, 3);
        assertThat(isWhole()).isFalse();
        assertThat(received()).contains(new SoftTransfer(TRANSFER.waits(), List.of(ended("d")), 0));
    }

    @Test
    void received_partsOfTwoHandovers_hasNothingOfTheFormer() {
        add("m1:1", 0, 2, 3);
        add("m1:2", 1);
        assertThat(received()).isEmpty();
        assertThat(inbox.received("m1:2")).isEmpty();
    }

    @Test
    void received_afterALatePartOfAnEarlierHandover_isStillWhole() {
        add("m1:1", 0, 1, 2, 3);
        add("m2:7", 2);

        assertThat(received()).contains(TRANSFER);
    }
}
