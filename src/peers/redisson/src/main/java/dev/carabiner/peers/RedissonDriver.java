package dev.carabiner.peers;

import dev.carabiner.internal.tools.bench.driver.Driver;
import dev.carabiner.internal.tools.bench.driver.LockCallers;
import dev.carabiner.internal.tools.bench.driver.Locker;
import dev.carabiner.internal.tools.bench.driver.Orders;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/** Drives the asynchronous lock of Redisson, on a Redis without a disk, and with one replica or none. */
public final class RedissonDriver {
    private RedissonDriver() {}

    public static void main(String[] args) throws IOException {
        Orders.serve(System.out::println, order -> start(Layout.of(order), order.getBoolean("replica", false)));
    }

    private static Driver start(Layout layout, boolean replica) throws IOException, InterruptedException {
        int port = layout.port(0, 0);
        startRedis(port, "--repl-diskless-sync-delay", "0");
        Config config = new Config();
        if (replica) {
            startRedis(layout.port(1, 0), "--replicaof", "127.0.0.1", Integer.toString(port));
            awaitReplica(port);
            // In this mode, Redisson sends WAIT after each lock and unlock.
            config.useMasterSlaveServers()
                    .setMasterAddress("redis://" + layout.address(0, 0))
                    .addSlaveAddress("redis://" + layout.address(1, 0));
        } else {
            config.useSingleServer().setAddress("redis://" + layout.address(0, 0));
        }
        RedissonClient client = Redisson.create(config);
        Context context = Vertx.vertx().getOrCreateContext();
        return order -> LockCallers.run(context, order, caller -> locker(client, context, caller));
    }

    private static void startRedis(int port, String... flags) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of("redis-server", "--bind", "127.0.0.1", "--port", Integer.toString(port), "--save", ""));
        command.addAll(List.of(flags));
        Server.start(command, Map.of());
        Server.awaitListening(port);
    }

    /** Redisson waits only for the replicas that are connected when it first asks. */
    private static void awaitReplica(int port) throws IOException {
        try (Socket redis = new Socket("127.0.0.1", port)) {
            redis.getOutputStream().write("WAIT 1 60000\r\n".getBytes(StandardCharsets.US_ASCII));
            String replicas = new String(redis.getInputStream().readNBytes(2), StandardCharsets.US_ASCII);
            if (!replicas.equals(":1")) {
                throw new IOException("Redis: no replica within 60 s");
            }
        }
    }

    /** Each caller passes for a thread of its own. Otherwise all could enter a lock together. */
    private static Locker locker(RedissonClient client, Context context, long caller) {
        return name -> {
            RLock lock = client.getLock(name);
            return Future.fromCompletionStage(lock.lockAsync(caller), context)
                    .map(held -> () -> Future.fromCompletionStage(lock.unlockAsync(caller), context));
        };
    }
}
