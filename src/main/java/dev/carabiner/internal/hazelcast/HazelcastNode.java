package dev.carabiner.internal.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.instance.impl.HazelcastInstanceImpl;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeState;
import java.util.Optional;

/**
 * Gives access to the internals of a Hazelcast instance, for facts that its API does not expose.
 */
final class HazelcastNode {
    private HazelcastNode() {}

    /**
     * The node of the instance; empty if the instance does not run in this process.
     *
     * @throws HazelcastInstanceNotActiveException if it has ended and notified its listeners
     */
    static Optional<Node> of(HazelcastInstance hazelcast) {
        Object instance = hazelcast instanceof HazelcastInstanceProxy proxy ? proxy.getOriginal() : hazelcast;
        return instance instanceof HazelcastInstanceImpl impl ? Optional.of(impl.node) : Optional.empty();
    }

    /**
     * Whether Hazelcast has ended without notice to its lifecycle listeners. That happens when it
     * ends itself: because a merge was refused, or because it can no longer listen.
     */
    static boolean hasEndedSilently(HazelcastInstance hazelcast) {
        try {
            return of(hazelcast)
                    .filter(node -> node.getState() == NodeState.SHUT_DOWN)
                    .isPresent();
        } catch (HazelcastInstanceNotActiveException notActive) {
            return false;
        }
    }
}
