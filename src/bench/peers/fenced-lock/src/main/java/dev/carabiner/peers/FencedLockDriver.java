package dev.carabiner.peers;

import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.cp.CPSubsystem;
import com.hazelcast.cp.lock.FencedLock;
import dev.carabiner.bench.driver.Driver;
import dev.carabiner.bench.driver.Orders;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Drives Hazelcast's {@code FencedLock}, inside one of three members. */
public final class FencedLockDriver {
    private FencedLockDriver() {}

    public static void main(String[] args) throws IOException {
        Orders.serve(System.out::println, order -> start(Layout.of(order)));
    }

    private static Driver start(Layout layout) throws InterruptedException {
        CPSubsystem raft = Hazelcast.newHazelcastInstance(config(layout)).getCPSubsystem();
        if (!raft.getCPSubsystemManagementService().awaitUntilDiscoveryCompleted(2, TimeUnit.MINUTES)) {
            throw new IllegalStateException("no cluster after 2 minutes");
        }
        // Looking up a lock can cost a commit, so applications keep what they have looked up.
        Map<String, FencedLock> locks = new ConcurrentHashMap<>();
        return new BlockingDriver(name -> {
            FencedLock lock = locks.computeIfAbsent(name, raft::getLock);
            lock.lock();
            return lock::unlock;
        });
    }

    private static Config config(Layout layout) {
        Config config = new Config()
                .setClusterName(layout.cluster())
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false");
        config.getCPSubsystemConfig().setCPMemberCount(Layout.MEMBERS);
        NetworkConfig network = config.getNetworkConfig()
                .setPort(layout.port(layout.index(), 0))
                .setPortAutoIncrement(false);
        network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        network.getJoin().getTcpIpConfig().setEnabled(true).setMembers(layout.addresses());
        return config;
    }
}
