package dev.carabiner.peers;

import dev.carabiner.bench.driver.Driver;
import dev.carabiner.bench.driver.LockCallers;
import dev.carabiner.bench.driver.Locker;
import dev.carabiner.bench.driver.Orders;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemTrustOptions;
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

/** Drives the asynchronous lock of Redisson, with one replica or none. With a directory, Redis also syncs each write and uses TLS. */
public final class RedissonDriver {
    private RedissonDriver() {}

    public static void main(String[] args) throws IOException {
        Orders.serve(System.out::println, order -> start(Layout.of(order), order));
    }

    private static Driver start(Layout layout, JsonObject order) throws Exception {
        Vertx vertx = Vertx.vertx();
        boolean tls = layout.directory().isPresent();
        int which = tls ? 1 : 0;
        String scheme = tls ? "rediss://" : "redis://";
        startRedis(layout, 0, order, "--repl-diskless-sync-delay", "0");
        Config config = new Config();
        if (tls) {
            config.setSslTrustManagerFactory(
                    new PemTrustOptions().addCertPath(order.getString("ca")).getTrustManagerFactory(vertx));
        }
        if (order.getBoolean("replica", false)) {
            startRedis(layout, 1, order, "--replicaof", "127.0.0.1", Integer.toString(layout.port(0, which)));
            awaitReplica(layout.port(0, 0));
            // In this mode, Redisson sends WAIT after each lock and unlock.
            config.useMasterSlaveServers()
                    .setMasterAddress(scheme + layout.address(0, which))
                    .addSlaveAddress(scheme + layout.address(1, which));
        } else {
            config.useSingleServer().setAddress(scheme + layout.address(0, which));
        }
        RedissonClient client = Redisson.create(config);
        Context context = vertx.getOrCreateContext();
        return cycles -> LockCallers.run(context, cycles, caller -> locker(client, context, caller));
    }

    private static void startRedis(Layout layout, int server, JsonObject order, String... flags)
            throws IOException, InterruptedException {
        int port = layout.port(server, 0);
        List<String> command = new ArrayList<>(
                List.of("redis-server", "--bind", "127.0.0.1", "--port", Integer.toString(port), "--save", ""));
        command.addAll(List.of(flags));
        if (layout.directory().isPresent()) {
            String pem = order.getString("certificate");
            command.addAll(List.of("--appendonly", "yes", "--appendfsync", "always", "--tls-replication", "yes"));
            command.addAll(List.of("--tls-port", Integer.toString(layout.port(server, 1)), "--tls-auth-clients", "no"));
            command.addAll(List.of(
                    "--tls-cert-file", pem, "--tls-key-file", pem, "--tls-ca-cert-file", order.getString("ca")));
            Server.startUnder(layout.directory().get(), command, Map.of());
        } else {
            Server.start(command, Map.of());
        }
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
