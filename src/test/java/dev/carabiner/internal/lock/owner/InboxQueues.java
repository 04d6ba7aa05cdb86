package dev.carabiner.internal.lock.owner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.ordering.LeaseOp;
import java.util.ArrayList;
import java.util.List;

/** Adapts the inbox of a lane to the contract of the ordering rule. Small batches congest it. */
public final class InboxQueues {
    private static final int BATCH = 4;

    private InboxQueues() {}

    public static List<LeaseOp> inbox(List<LeaseOp> arrivals) {
        return drain(filled(arrivals), BATCH);
    }

    public static List<LeaseOp> ofANewOwner(List<LeaseOp> arrivals) {
        LaneInbox inbox = filled(arrivals);
        inbox.startSlowly();
        return drain(inbox, LockLimits.DEFAULT.batch());
    }

    /** The lane puts a batch back if the rules have thrown. */
    public static List<LeaseOp> afterAFailedBatch(List<LeaseOp> arrivals) {
        LaneInbox inbox = filled(arrivals);
        inbox.putBack(inbox.next(BATCH));
        return drain(inbox, BATCH);
    }

    private static LaneInbox filled(List<LeaseOp> arrivals) {
        LaneInbox inbox = new LaneInbox(new Watermarks(LockLimits.DEFAULT), new InboxMemory(0), () -> 0, id -> false);
        for (int i = 0; i < arrivals.size(); i++) {
            assertThat(inbox.offer(arrivals.get(i).command(new AttemptId("c", i + 1))))
                    .isEmpty();
        }
        return inbox;
    }

    private static List<LeaseOp> drain(LaneInbox inbox, int batch) {
        List<LeaseOp> left = new ArrayList<>();
        while (!inbox.isEmpty()) {
            inbox.next(batch).forEach(command -> left.add(LeaseOp.of(command)));
        }
        return left;
    }
}
