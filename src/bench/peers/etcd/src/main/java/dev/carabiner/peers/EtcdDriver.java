package dev.carabiner.peers;

import dev.carabiner.bench.driver.Driver;
import dev.carabiner.bench.driver.LockCallers;
import dev.carabiner.bench.driver.Locker;
import dev.carabiner.bench.driver.Orders;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Lock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Drives the lock service of three members of etcd, through jetcd. */
public final class EtcdDriver {
    /** Longer than the bench, so that no lease needs a renewal. */
    private static final Duration TTL = Duration.ofDays(30);

    private EtcdDriver() {}

    public static void main(String[] args) throws IOException {
        Orders.serve(System.out::println, order -> start(Layout.of(order)));
    }

    private static Driver start(Layout layout) throws IOException, InterruptedException {
        for (int member = 0; member < Layout.MEMBERS; member++) {
            if (layout.directory().isPresent()) {
                Server.startUnder(layout.directory().get(), command(layout, member), Map.of());
            } else {
                Server.start(command(layout, member), Map.of());
            }
        }
        for (int member = 0; member < Layout.MEMBERS; member++) {
            Server.awaitListening(layout.port(member, 0));
        }
        Client client = Client.builder()
                .endpoints(layout.addresses().stream()
                        .map(address -> "http://" + address)
                        .toArray(String[]::new))
                .build();
        Context context = Vertx.vertx().getOrCreateContext();
        Map<Integer, Locker> lockers = new HashMap<>();
        return order -> LockCallers.run(
                context, order, caller -> lockers.computeIfAbsent(caller, first -> locker(client, context)));
    }

    private static List<String> command(Layout layout, int member) {
        String all = IntStream.range(0, Layout.MEMBERS)
                .mapToObj(each -> "member-" + each + "=http://" + layout.address(each, 1))
                .collect(Collectors.joining(","));
        return List.of(
                "etcd",
                "--name=member-" + member,
                "--initial-cluster=" + all,
                "--listen-client-urls=http://" + layout.address(member, 0),
                "--advertise-client-urls=http://" + layout.address(member, 0),
                "--listen-peer-urls=http://" + layout.address(member, 1),
                "--initial-advertise-peer-urls=http://" + layout.address(member, 1));
    }

    /** A caller has one lease for all its locks, as a session of etcd's own client has. */
    private static Locker locker(Client client, Context context) {
        long lease = client.getLeaseClient().grant(TTL.toSeconds()).join().getID();
        Lock locks = client.getLockClient();
        return name -> Future.fromCompletionStage(
                        locks.lock(ByteSequence.from(name, StandardCharsets.UTF_8), lease), context)
                .map(held -> () -> Future.fromCompletionStage(locks.unlock(held.getKey()), context));
    }
}
