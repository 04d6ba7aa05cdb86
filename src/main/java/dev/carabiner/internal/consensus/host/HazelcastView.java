package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.consensus.host.FailureDetector.Evidence;
import dev.carabiner.internal.mesh.HazelcastMember;
import dev.carabiner.internal.mesh.MeshAccess;
import java.util.List;
import java.util.Optional;

/**
 * Compares Hazelcast's list of members with the connections of the mesh. A listed member may be
 * granting locks, so it counts until Hazelcast drops it, or another process responds at its address.
 * The list is empty where the mesh finds the members. Used on the coordination context.
 */
record HazelcastView(MeshAccess mesh, MemberIds ids, FailureDetector detector) {
    /** Returns the listed members that may be running, and are not connected. Dials them in the background. */
    List<HazelcastMember> unreachable() {
        return mesh.hazelcastMembers().stream()
                .filter(member -> consensusId(member).isEmpty() && !hasEnded(member))
                .toList();
    }

    /** Returns the consensus ids of the listed members that are connected. */
    List<String> connected() {
        return mesh.hazelcastMembers().stream()
                .flatMap(member -> consensusId(member).stream())
                .toList();
    }

    boolean lists(Incarnation incarnation) {
        return mesh.hazelcastMembers().stream()
                .anyMatch(member -> member.incarnation().equals(Optional.of(incarnation.id())));
    }

    private Optional<String> consensusId(HazelcastMember member) {
        return member.incarnation()
                .or(() -> member.address().flatMap(address -> connectedAt(address.toString())))
                .flatMap(ids::of);
    }

    private Optional<String> connectedAt(String address) {
        return mesh.connected().stream()
                .filter(process -> mesh.addressOf(process).equals(Optional.of(address)))
                .findFirst();
    }

    private boolean hasEnded(HazelcastMember member) {
        if (member.address().isEmpty()) {
            return false;
        }
        String address = member.address().get().toString();
        if (member.incarnation().isPresent()) {
            return detector.hasEnded(new Incarnation(member.incarnation().get(), address), Evidence.REPLACED);
        }
        // Such a member does not withdraw its address, and its Hazelcast may outlive it for ever.
        return address.equals(mesh.address().toString()) || detector.refuses(address);
    }
}
