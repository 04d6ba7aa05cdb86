package dev.carabiner.peers;

import dev.carabiner.bench.driver.Driver;
import dev.carabiner.bench.driver.Orders;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;

/** Drives Curator's {@code InterProcessMutex}, on three members of ZooKeeper. */
public final class CuratorDriver {
    private static final int RETRY_DELAY_MILLIS = 100;

    private CuratorDriver() {}

    public static void main(String[] args) throws IOException {
        Orders.serve(System.out::println, order -> start(Layout.of(order)));
    }

    private static Driver start(Layout layout) throws IOException, InterruptedException {
        for (int member = 0; member < Layout.MEMBERS; member++) {
            Server.start(command(), Map.of("myid", Integer.toString(member + 1), "zoo.cfg", settings(layout, member)));
        }
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(String.join(",", layout.addresses()))
                .retryPolicy(new RetryOneTime(RETRY_DELAY_MILLIS))
                // Otherwise ZooKeeper deletes the parents of free locks, and callers make them again.
                .dontUseContainerParents()
                .build();
        client.start();
        if (!client.blockUntilConnected(1, TimeUnit.MINUTES)) {
            throw new IllegalStateException("no cluster after a minute");
        }
        return new BlockingDriver(name -> {
            InterProcessMutex mutex = new InterProcessMutex(client, "/" + name);
            mutex.acquire();
            return mutex::release;
        });
    }

    private static List<String> command() {
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        String jar =
                Path.of(System.getProperty("java.class.path")).toAbsolutePath().toString();
        words.addAll(List.of("-cp", jar, "org.apache.zookeeper.server.quorum.QuorumPeerMain", "./zoo.cfg"));
        return words;
    }

    private static String settings(Layout layout, int member) {
        List<String> lines = new ArrayList<>(List.of(
                "dataDir=./.", // ZooKeeper fails on a path of one character.
                "initLimit=10",
                "syncLimit=5",
                "forceSync=no",
                "admin.enableServer=false",
                "clientPortAddress=127.0.0.1",
                "clientPort=" + layout.port(member, 0)));
        for (int each = 0; each < Layout.MEMBERS; each++) {
            lines.add("server." + (each + 1) + "=" + layout.address(each, 1) + ":" + layout.port(each, 2));
        }
        return String.join("\n", lines);
    }
}
