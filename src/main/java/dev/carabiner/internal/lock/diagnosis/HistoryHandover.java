package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.Member;
import dev.carabiner.MemberState;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberSender;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;

/**
 * Hands the history of a member that leaves to one that stays, its <b>successor</b>.
 *
 * <p>Only one piece is in flight, and the successor's receipt calls for the next. So each piece queues
 * behind the lock messages that wait, and both event loops serve those between two pieces.
 *
 * <p>A member refuses pieces if it keeps no history, or has begun its own handover. If it refuses
 * or disconnects, the next member gets the whole history. A silent one goes to the end of the line.
 * Pieces may arrive twice, and at several members, because stores and queries skip duplicates.
 */
public final class HistoryHandover {
    /** The longest that a handover delays a shutdown. */
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final System.Logger LOG = System.getLogger(HistoryHandover.class.getName());
    private static final Duration RECEIPT_TIMEOUT = Duration.ofMillis(500);
    private static final String COMPLETE = "handedOver";

    private final LockPorts ports;
    private final SharedRing ring;
    private final MemberSender sender;
    private final Surveys surveys;
    private final LeaseHistory history;

    /** The members of the ring whose whole history is with a successor. */
    private final Set<String> complete = new HashSet<>();
    /** The members that may take this member's history. The first has the piece in flight. */
    private final Deque<Successor> successors = new ArrayDeque<>();

    private final Promise<Boolean> taken = Promise.promise();
    private long lastNumber;

    private final class Successor {
        final String id;
        final Iterator<PastLeases.Entry> unsent = history.entries();
        Optional<Buffer> unconfirmed = Optional.empty();

        Successor(Member member) {
            this.id = member.id();
        }
    }

    HistoryHandover(LockPorts ports, SharedRing ring, MemberSender sender, Surveys surveys, LeaseHistory history) {
        this.ports = ports;
        this.ring = ring;
        this.sender = sender;
        this.surveys = surveys;
        this.history = history;
        surveys.register(COMPLETE, this::onComplete);
    }

    /**
     * Stops recording, and hands the history over. Call it once. This member still answers queries.
     *
     * @return whether a successor has confirmed all of it; completes within 2 s, and never fails
     */
    public Future<Boolean> run() {
        if (!history.isRecording()) {
            return Future.succeededFuture(false);
        }
        history.stopRecording();
        // Try the youngest first: a rolling restart will not stop it again, and it has most room.
        ring.view().members().stream()
                .filter(member ->
                        member.state() == MemberState.ACTIVE && !member.id().equals(ports.memberId()))
                .sorted(Comparator.comparingLong(Member::incarnation).reversed())
                .forEach(member -> successors.add(new Successor(member)));
        ports.bus().onClosed(this::passOver);
        Timers.Timer timeout = ports.timers().after(TIMEOUT, () -> taken.tryComplete(false));
        sendPiece();
        return taken.future().onComplete(ended -> {
            timeout.cancel();
            successors.clear();
        });
    }

    /** Tells all members that a successor has every lease that this member will ever have recorded. */
    public void announceComplete() {
        surveys.tellAll(COMPLETE, JsonObject.of("member", ports.memberId()));
    }

    /** Notes a gap in the history, unless the member that has left the ring handed over all of it. */
    public void memberGone(String id) {
        if (!complete.remove(id)) {
            history.missed();
        }
    }

    public void onPiece(MemberMessage.HandedHistory message) {
        boolean isTaken = history.isRecording() && take(message.piece());
        sender.send(
                message.sender(), new MemberMessage.HistoryReceipt(ring.view().version(), message.number(), isTaken));
    }

    public void onReceipt(MemberMessage.HistoryReceipt receipt) {
        if (!isInFlight(receipt.number())) {
            return;
        }
        Successor successor = successors.getFirst();
        if (!receipt.taken()) {
            passOver(successor.id);
        } else if (successor.unsent.hasNext()) {
            successor.unconfirmed = Optional.empty();
            sendPiece();
        } else {
            taken.complete(true);
        }
    }

    private void sendPiece() {
        Successor successor = successors.peekFirst();
        if (successor == null) {
            taken.complete(false);
            return;
        }
        Buffer piece = successor.unconfirmed.orElseGet(() -> HistoryPiece.encodeNext(successor.unsent, history.gaps()));
        successor.unconfirmed = Optional.of(piece);
        long number = ++lastNumber;
        ports.timers().after(RECEIPT_TIMEOUT, () -> {
            if (isInFlight(number)) {
                successors.addLast(successors.removeFirst());
                sendPiece();
            }
        });
        sender.send(
                successor.id, new MemberMessage.HandedHistory(ring.view().version(), ports.memberId(), number, piece));
    }

    private boolean isInFlight(long number) {
        return number == lastNumber && !successors.isEmpty();
    }

    private void passOver(String id) {
        boolean hadPiece = !successors.isEmpty() && successors.getFirst().id.equals(id);
        successors.removeIf(successor -> successor.id.equals(id));
        if (hadPiece) {
            sendPiece();
        }
    }

    private boolean take(Buffer piece) {
        try {
            history.inherit(HistoryPiece.decode(piece));
            return true;
        } catch (IllegalArgumentException unreadable) {
            LOG.log(System.Logger.Level.WARNING, "dropped a message between members: " + unreadable.getMessage());
            return false;
        }
    }

    private JsonObject onComplete(JsonObject message) {
        String id = message.getString("member");
        if (ring.view().members().stream().anyMatch(member -> member.id().equals(id))) {
            complete.add(id);
        }
        return new JsonObject();
    }
}
