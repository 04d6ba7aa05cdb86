package dev.carabiner.internal.mesh;

import java.util.Map;
import java.util.Optional;

/**
 * Another member of this cluster that is connected, or whose hello was refused recently.
 *
 * @param incarnation the id of this incarnation of the member
 * @param notices the notices of its hello; empty until it has sent them on the present connection
 */
public record DiscoveredMember(String name, String incarnation, Optional<Map<String, String>> notices) {
    static DiscoveredMember of(Hello hello) {
        return new DiscoveredMember(hello.name(), hello.incarnation(), Optional.of(hello.notices()));
    }

    static DiscoveredMember of(MeshConnection connection) {
        return new DiscoveredMember(
                connection.name(), connection.incarnation(), connection.hello().map(Hello::notices));
    }
}
