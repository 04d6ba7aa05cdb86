package dev.carabiner.internal.mesh;

/**
 * A member that the ring lists, and that the mesh must therefore connect to.
 *
 * @param id the incarnation of the member
 * @param name the stable name of the member
 * @param address where it should accept connections. The address is only dialled: the hello
 *     identifies the member that responds there
 */
public record Peer(String id, String name, Endpoint address) {}
