package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.base.timing.Pacer;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.documents.LockDocuments;
import dev.carabiner.internal.lock.messages.Interest;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberSender;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.membership.MembershipChange;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.LockEvents;
import dev.carabiner.internal.protocol.PartitionLocks;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.internal.protocol.Topic;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks the watchers at this member, and sends their interest to all members, because any of them
 * may own a lock. It sends a wider interest at once, and the current interest every 2 s while there
 * is any. A narrower interest waits for that timer: until then, an owner merely sends events that
 * are dropped here. Without watchers there is no message and no timer.
 *
 * <p>Events are hints. Those of one lock come in order, and none comes before the lock's register
 * holds the change. Some are lost when the owner dies or changes, when a message is lost, or
 * when a crowd of watchers needs more events than this member sends. A watcher that must be certain
 * reads the lock itself.
 */
public final class Watches {
    /**
     * A third of the time for which owners remember an interest, so that two lost messages
     * do no harm.
     */
    static final Duration REFRESH_INTERVAL = Duration.ofSeconds(2);

    /** How many events of locks all watchers together get in one second. */
    private static final int RATE_LIMIT = 100_000;

    /** How many events may wait for that rate. */
    static final int BACKLOG_LIMIT = 2 * RATE_LIMIT;

    private static final Logger LOG = System.getLogger(Watches.class.getName());

    private final String memberId;
    private final Timers timers;
    private final MemberSender sender;

    // Owned by the coordination context.
    private final Map<Topic, Set<Watcher>> watchers = new HashMap<>();
    // An index of the topics, because there may be far too many of them to search.
    private final Set<LockName> names = new LinkedHashSet<>();
    private final Set<String> prefixes = new LinkedHashSet<>();
    private final Pacer deliveries;
    private final MemberListWatch members;
    private Interest sentInterest = Interest.NONE;
    private Optional<Timers.Timer> next = Optional.empty();
    private boolean closed;

    public Watches(LockPorts ports, SharedRing ring, MemberSender sender) {
        this.memberId = ports.memberId();
        this.timers = ports.timers();
        this.sender = sender;
        this.deliveries = Pacer.perSecond(timers, RATE_LIMIT);
        this.members = new MemberListWatch(ports, ring.view(), this::membersChanged);
    }

    /** Receives events, each with its name and its data. Called on the coordination context. */
    public interface Watcher {
        void onEvent(String event, JsonObject data);

        /**
         * Returns the principal that reads the events. By default the reader is unknown: where
         * callers are authenticated, it acts for no subject.
         */
        default Principal reader() {
            return Principal.ANYBODY;
        }
    }

    /**
     * Starts to send the events of the topic to the watcher. The interest is sent to the owners
     * before this returns. Safe to repeat.
     */
    public void start(Watcher watcher, Topic topic) {
        if (topic instanceof Topic.Members) {
            members.startPolling(); // First, for an earlier change is no news to this watcher.
        }
        Set<Watcher> ofTopic = watchers.computeIfAbsent(topic, watched -> new LinkedHashSet<>());
        ofTopic.add(watcher);
        boolean isCovered = true;
        if (topic instanceof Topic.Lock lock) {
            names.add(lock.name());
            isCovered = sentInterest.includes(lock.name());
        } else if (topic instanceof Topic.Locks locks) {
            prefixes.add(locks.prefix());
            isCovered = sentInterest.includesAllWith(locks.prefix());
        }
        if (!isCovered) {
            sendInterestToAll();
        }
    }

    /** Stops sending the events of the topic to the watcher. Safe to repeat. */
    public void stop(Watcher watcher, Topic topic) {
        Set<Watcher> ofTopic = watchers.get(topic);
        if (ofTopic != null && ofTopic.remove(watcher) && ofTopic.isEmpty()) {
            watchers.remove(topic);
            if (topic instanceof Topic.Lock lock) {
                names.remove(lock.name());
            } else if (topic instanceof Topic.Locks locks) {
                prefixes.remove(locks.prefix());
            } else if (topic instanceof Topic.Members) {
                members.stopPolling();
            }
        }
    }

    /** Returns the ring and the reach that the next event is compared with. */
    public MemberListWatch members() {
        return members;
    }

    /** Returns how many topics are watched at this member. */
    public int topics() {
        return watchers.size();
    }

    public void close() {
        closed = true;
        next.ifPresent(Timers.Timer::cancel);
        members.stopPolling();
        watchers.clear();
    }

    /** Notifies each watcher of the lock of the change, once. Drops it if too many events wait. */
    public void changed(LockChange change) {
        if (names.isEmpty() && prefixes.isEmpty()) {
            return;
        }
        int events = watchersOf(change).stream().mapToInt(Set::size).sum();
        // Renewals are the most frequent changes, and tell the least, so they are dropped first.
        int limit = change.cause() == LockChange.Cause.RENEWED ? BACKLOG_LIMIT / 4 : BACKLOG_LIMIT;
        if (events > 0 && deliveries.backlog() < limit) {
            deliveries.run(events, () -> notifyWatchers(change));
        }
    }

    private void notifyWatchers(LockChange change) {
        Set<Watcher> receivers = new LinkedHashSet<>();
        watchersOf(change).forEach(receivers::addAll);
        // Each watcher gets its own copy of the event, since it may change it.
        receivers.forEach(
                watcher -> deliver(watcher, LockEvents.CHANGED, LockDocuments.changedEvent(change, watcher.reader())));
    }

    /** Returns the watchers of each topic that includes the change. */
    private List<Set<Watcher>> watchersOf(LockChange change) {
        LockName lock = change.key().lock();
        List<Set<Watcher>> byTopic = new ArrayList<>();
        // All participants watch their group, and renew their places: that would be n² events.
        if (change.cause() != LockChange.Cause.RENEWED || !PartitionLocks.isGroup(lock.value())) {
            byTopic.add(of(new Topic.Lock(lock)));
        }
        for (int length = 0; length <= lock.value().length() && !prefixes.isEmpty(); length++) {
            String prefix = lock.value().substring(0, length);
            if (prefixes.contains(prefix)) {
                byTopic.add(of(new Topic.Locks(prefix)));
            }
        }
        return byTopic;
    }

    /** Notifies watchers of a new ring, and sends the interest to the members of that ring. */
    public void ringChanged(RingView now) {
        if (now.version() <= members.view().version()) {
            return;
        }
        MembershipChange change = members.ringChanged(now);
        Set<Watcher> ofRing = Set.copyOf(of(new Topic.Ring()));
        if (!ofRing.isEmpty()) {
            JsonObject event = change.ringEvent(); // Made once: finding out what has moved takes a while.
            ofRing.forEach(watcher -> deliver(watcher, MembershipChange.RING_CHANGED, event.copy()));
        }
        if (!sentInterest.isEmpty()) {
            sendInterestToAll();
        }
    }

    private void membersChanged(MembershipChange change, Reach reach) {
        Set.copyOf(of(new Topic.Members()))
                .forEach(watcher -> deliver(watcher, MembershipChange.MEMBERS_CHANGED, change.membersEvent(reach)));
    }

    /**
     * Sends the interest to one owner. The owner may lack it, because it has just begun to serve a
     * shard, or because the last message to it was lost.
     */
    public void sendInterestTo(String owner) {
        if (!sentInterest.isEmpty() && !closed) {
            sender.send(owner, watching());
        }
    }

    private Set<Watcher> of(Topic topic) {
        return watchers.getOrDefault(topic, Set.of());
    }

    private static void deliver(Watcher watcher, String event, JsonObject data) {
        try {
            watcher.onEvent(event, data);
        } catch (RuntimeException bug) {
            LOG.log(Level.ERROR, "a watcher failed at " + event, bug); // The other watchers must not suffer from it.
        }
    }

    private void sendInterestToAll() {
        if (closed) {
            return;
        }
        sentInterest = Interest.of(names, prefixes);
        members.view().members().forEach(member -> sender.send(member.id(), watching()));
        next.ifPresent(Timers.Timer::cancel);
        // If there is no watcher left, the owners have just received an empty interest, and the
        // timer stops.
        next = sentInterest.isEmpty()
                ? Optional.empty()
                : Optional.of(timers.after(REFRESH_INTERVAL, this::sendInterestToAll));
    }

    private MemberMessage watching() {
        return new MemberMessage.Watching(members.view().version(), memberId, sentInterest);
    }
}
