package dev.carabiner.campaigns.live;

/**
 * The address of a member. Other members find it at {@code meshPort}, Hazelcast uses
 * {@code clusterPort}, and clients use {@code httpPort}.
 */
record MemberAddress(String name, String host, int meshPort, int clusterPort, int httpPort) {
    String mesh() {
        return host + ":" + meshPort;
    }

    String http() {
        return "http://" + host + ":" + httpPort;
    }
}
