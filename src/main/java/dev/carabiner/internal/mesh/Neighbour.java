package dev.carabiner.internal.mesh;

import java.util.Map;
import java.util.Optional;

/**
 * Another member of this cluster that is connected, or whose hello was refused recently.
 *
 * @param life the id of this incarnation of the member
 * @param notices the notices of its hello; empty until it has sent them on the present connection
 */
public record Neighbour(String name, String life, Optional<Map<String, String>> notices) {
    static Neighbour of(Hello hello) {
        return new Neighbour(hello.name(), hello.life(), Optional.of(hello.notices()));
    }

    static Neighbour of(MeshConnection connection) {
        return new Neighbour(
                connection.name(), connection.life(), connection.hello().map(Hello::notices));
    }
}
