package dev.carabiner.internal.mesh;

import java.util.Optional;

/**
 * Another member, as Hazelcast lists it.
 *
 * @param name tells people which one it is, while it has no {@code address}
 * @param incarnation empty if it is not published, as by 0.4.0 on a Hazelcast that its application has started
 * @param address of its mesh; empty until it is published
 */
public record HazelcastMember(String name, Optional<String> incarnation, Optional<Endpoint> address) {
    /** Stands for the others until Hazelcast's list is read. */
    public static final HazelcastMember UNKNOWN =
            new HazelcastMember("members that are not looked up yet", Optional.empty(), Optional.empty());

    @Override
    public String toString() {
        return address.map(Endpoint::toString).orElse(name);
    }
}
