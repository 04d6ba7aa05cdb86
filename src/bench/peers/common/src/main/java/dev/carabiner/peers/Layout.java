package dev.carabiner.peers;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What the bench tells a driver at its start.
 *
 * @param cluster a name that no other cluster has
 * @param index which of the processes of that cluster this one is, from 0
 * @param ports free ports, three for each member; the same for all processes
 * @param directory where the servers keep their files, if a disk is to be measured
 */
record Layout(String cluster, int index, List<Integer> ports, Optional<Path> directory) {
    static final int MEMBERS = 3;

    static Layout of(JsonObject order) {
        return new Layout(
                order.getString("cluster"),
                order.getInteger("index"),
                order.getJsonArray("ports").stream().map(Integer.class::cast).toList(),
                Optional.ofNullable(order.getString("directory")).map(Path::of));
    }

    /** @param which of the member's ports, from 0 */
    int port(int member, int which) {
        return ports.get(which * MEMBERS + member);
    }

    String address(int member, int which) {
        return "127.0.0.1:" + port(member, which);
    }

    /** Returns the first address of each member. */
    List<String> addresses() {
        return IntStream.range(0, MEMBERS)
                .mapToObj(member -> address(member, 0))
                .toList();
    }
}
