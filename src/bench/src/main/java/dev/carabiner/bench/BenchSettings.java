package dev.carabiner.bench;

import dev.carabiner.bench.driver.Order;
import dev.carabiner.bench.member.Software;
import dev.carabiner.internal.tools.demo.FreePorts;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes the orders that start a new cluster on loopback, which no other process joins. */
final class BenchSettings {
    /** Three for each of three members, which is what ZooKeeper needs. */
    private static final int PORTS_OF_A_PEER = 9;

    private BenchSettings() {}

    /**
     * Returns the order for each member, without data directories. Members have no names of their
     * own, for which certificates would have to be valid.
     *
     * @param listed how many of the first members the join list names
     * @param more settings for each member
     */
    static List<JsonObject> ofCluster(Software software, int members, int listed, Map<String, String> more)
            throws IOException {
        List<Integer> ports = FreePorts.find(members);
        Map<String, String> settings = new HashMap<>(more);
        settings.put("cluster.name", newName());
        settings.put(
                "cluster.join",
                ports.stream().limit(listed).map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
        settings.put("cluster.port", "0");
        settings.put("http.port", "0");
        List<JsonObject> orders = new ArrayList<>();
        for (int port : ports) {
            settings.put("cluster.meshPort", Integer.toString(port));
            orders.add(software.order(settings, members));
        }
        return orders;
    }

    /** Returns the order for each of three voters. */
    static List<JsonObject> ofVoters(Software software, BenchDisk disk, Map<String, String> more) throws IOException {
        return withVoters(ofCluster(software, 3, 3, more), 3, disk);
    }

    /** Returns the order for each member. Only the first ones vote. */
    static List<JsonObject> ofMembers(int members, int voters, BenchDisk disk) throws IOException {
        return withVoters(ofCluster(Software.CARABINER, members, voters, Map.of()), voters, disk);
    }

    private static List<JsonObject> withVoters(List<JsonObject> orders, int voters, BenchDisk disk) throws IOException {
        for (int member = 0; member < orders.size(); member++) {
            JsonObject settings = orders.get(member).getJsonObject("settings").copy();
            if (member < voters) {
                settings.put("data.dir", disk.newDirectory().toString());
            }
            orders.get(member).put("settings", settings.put("cluster.raft", Integer.toString(voters)));
        }
        return orders;
    }

    /** Returns the order for the one driver of a peer whose servers keep their files on that disk. */
    static List<JsonObject> ofDurablePeer(BenchDisk disk) throws IOException {
        return List.of(ofPeer(1).get(0).put("directory", disk.newDirectory().toString()));
    }

    static List<JsonObject> ofPeer(int drivers) throws IOException {
        JsonObject order = Order.START
                .json()
                .put("cluster", newName())
                .put("ports", new JsonArray(FreePorts.find(PORTS_OF_A_PEER)));
        return IntStream.range(0, drivers)
                .mapToObj(index -> order.copy().put("index", index))
                .toList();
    }

    private static String newName() {
        return "carabiner-bench-" + UUID.randomUUID();
    }
}
