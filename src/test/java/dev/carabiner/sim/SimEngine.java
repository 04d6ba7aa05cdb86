package dev.carabiner.sim;

import dev.carabiner.internal.ports.LiveMembers;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The cluster engine's list of living members. Each member has a list of its own, which follows the
 * truth with a delay. A new member appears after up to half a second. A killed member disappears
 * soon, because its sockets are closed. A member that is paused or cut off disappears after the
 * detection time-out, and returns when it can be reached again.
 */
public final class SimEngine {
    private static final Duration NEWS = Duration.ofMillis(500);
    private static final Duration DETECTION = Duration.ofSeconds(5);

    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final Map<String, Observer> observers = new LinkedHashMap<>();

    private static final class Observer {
        final SimContext context;
        final Set<String> live = new LinkedHashSet<>();
        final Map<String, Boolean> misjudged = new HashMap<>();
        Runnable onChange = () -> {};

        Observer(SimContext context) {
            this.context = context;
        }
    }

    public SimEngine(SimScheduler scheduler, SimNetwork network) {
        this.scheduler = scheduler;
        this.network = network;
    }

    /**
     * Adds a new member to the cluster. Its own list is complete at once, because a joining member
     * is told of all others.
     */
    public LiveMembers join(String id, SimContext context) {
        network.add(id, context);
        Observer self = new Observer(context);
        observers.put(id, self);
        observers.keySet().stream().filter(other -> sees(id, other)).forEach(self.live::add);
        lookAgain(id, Duration.ZERO, NEWS);
        // A member that is paused at the moment looks alive to a new member at first.
        scheduler.world().runAfter(DETECTION, () -> lookAgain(id, Duration.ZERO, NEWS));
        return () -> Set.copyOf(self.live);
    }

    /** Calls {@code listener} on the member's context each time its list has changed. */
    public void onChange(String id, Runnable listener) {
        observer(id).onChange = listener;
    }

    /** Kills a member without notice; the others notice by its closed sockets. */
    public void kill(String id) {
        observer(id).context.kill();
        network.mesh().killed(id);
        lookAgain(id, Duration.ZERO, NEWS);
    }

    /**
     * Pauses a member in the middle of its work. If the pause lasts, the others count the
     * member as gone.
     */
    public void pause(String id) {
        observer(id).context.pause();
        network.mesh().paused(id);
        lookAgain(id, DETECTION, DETECTION.plus(NEWS));
    }

    public void resume(String id) {
        observer(id).context.resume();
        lookAgain(id, Duration.ZERO, NEWS);
    }

    /** Cuts these members off from all others. */
    public void cutOff(Set<String> ids) {
        network.cutOff(ids);
        ids.forEach(id -> lookAgain(id, DETECTION, DETECTION.plus(NEWS)));
    }

    public void heal() {
        network.heal();
        observers.forEach((id, observer) -> {
            if (!observer.context.isKilled()) {
                lookAgain(id, Duration.ZERO, NEWS);
            }
        });
    }

    /**
     * Makes one member's list wrong until something else changes it, as when only the link between
     * two members is cut.
     */
    public void misjudge(String observer, String subject, boolean alive) {
        Observer self = observer(observer);
        self.misjudged.put(subject, alive);
        boolean changed = alive ? self.live.add(subject) : self.live.remove(subject);
        if (changed) {
            self.context.run(self.onChange);
        }
    }

    /** Applies each {@link #misjudge} that still lasts to the list of a real failure detector. */
    Set<String> withMistakes(String observer, Set<String> detected) {
        Set<String> ids = new HashSet<>(detected);
        observer(observer).misjudged.forEach((subject, alive) -> {
            var _ = alive ? ids.add(subject) : ids.remove(subject);
        });
        return ids;
    }

    private Observer observer(String id) {
        Observer observer = observers.get(id);
        if (observer == null) {
            throw new IllegalArgumentException("id: " + id + " (expected: one of " + observers.keySet() + ")");
        }
        return observer;
    }

    /**
     * Has each other member judge this one anew, and this one each of them, at random moments
     * within that span.
     */
    private void lookAgain(String id, Duration least, Duration most) {
        for (String other : observers.keySet()) {
            if (!other.equals(id)) {
                if (!observer(other).context.isKilled()) { // A dead member has no list to update.
                    judge(other, id, scheduler.between(least, most));
                }
                if (observer(id).live.contains(other)
                        || !observer(other).context.isKilled()) {
                    judge(id, other, scheduler.between(least, most));
                }
            }
        }
    }

    private void judge(String observer, String subject, Duration delay) {
        Observer self = observer(observer);
        self.context.runAfter(delay, () -> {
            self.misjudged.remove(subject);
            boolean changed = sees(observer, subject) ? self.live.add(subject) : self.live.remove(subject);
            if (changed) {
                self.onChange.run();
            }
        });
    }

    private boolean sees(String observer, String subject) {
        return observer.equals(subject) || (network.connects(observer, subject) && isHeard(subject));
    }

    /**
     * Whether the member counts as alive; a member paused for less than the detection time-out
     * still does.
     */
    private boolean isHeard(String subject) {
        SimContext context = observer(subject).context;
        return !context.isKilled() && context.pausedFor().compareTo(DETECTION) < 0;
    }
}
