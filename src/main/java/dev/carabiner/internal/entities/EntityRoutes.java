package dev.carabiner.internal.entities;

import dev.carabiner.Member;
import dev.carabiner.MemberState;
import dev.carabiner.internal.base.timing.Backoff;
import dev.carabiner.internal.ports.RingView;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Where one sender believes the partitions to be. A wrong belief costs a refusal, and nothing else. It
 * asks the members only while messages wait, and each member one question at a time.
 */
final class EntityRoutes {
    private final EntitySender.Ports ports;
    private final BooleanSupplier needed;
    private final Runnable learned;

    // Owned by the sender's context.
    private final Set<String> asking = new HashSet<>();
    private final Backoff backoff = new Backoff(Duration.ofMillis(10), Duration.ofMillis(200));
    private @Nullable Route[] routes = new Route[1];

    private long ringVersion;
    private boolean searching;

    record Route(String memberId, Openings.Opening opening) {
        boolean admits(int depth) {
            return depth >= opening.leastDepth();
        }
    }

    EntityRoutes(EntitySender.Ports ports, BooleanSupplier needed, Runnable learned) {
        this.ports = ports;
        this.needed = needed;
        this.learned = learned;
    }

    @Nullable
    Route of(String key) {
        followRing();
        return routes[Openings.partitionOf(key, routes.length)];
    }

    void forget(String key, Route wrong) {
        int partition = Openings.partitionOf(key, routes.length);
        if (wrong.equals(routes[partition])) {
            routes[partition] = null;
        }
    }

    void search() {
        if (!searching) {
            backoff.reset();
            askAll();
        }
    }

    /**
     * Drops the routes to members that are not active. A leaving member soon closes its
     * connections, and the sender would not learn whether its message had arrived.
     */
    private void followRing() {
        RingView view = ports.ring().get();
        if (view.version() != ringVersion) {
            ringVersion = view.version();
            Set<String> active = view.members().stream()
                    .filter(member -> member.state() == MemberState.ACTIVE)
                    .map(Member::id)
                    .collect(Collectors.toSet());
            Arrays.asList(routes)
                    .replaceAll(route -> route != null && active.contains(route.memberId()) ? route : null);
        }
    }

    private void askAll() {
        searching = needed.getAsBoolean();
        if (searching) {
            ports.timers().after(backoff.next(), this::askAll);
            ports.ring().get().members().forEach(member -> ask(member.id()));
        }
    }

    private void ask(String memberId) {
        if (asking.add(memberId)) {
            ports.openings()
                    .apply(memberId)
                    .onComplete(response -> asking.remove(memberId))
                    .onSuccess(open -> learn(memberId, open));
        }
    }

    private void learn(String memberId, Openings open) {
        if (!open.byPartition().isEmpty()) {
            routes = routes.length == open.count() ? routes : new Route[open.count()];
            open.byPartition().forEach((partition, opening) -> routes[partition] = new Route(memberId, opening));
            learned.run();
        }
    }
}
