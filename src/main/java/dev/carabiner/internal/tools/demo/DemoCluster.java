package dev.carabiner.internal.tools.demo;

import dev.carabiner.Carabiner;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Future;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Three members with Raft in this process, on loopback, in a cluster that no other process joins.
 */
final class DemoCluster {
    static final int SIZE = 3;

    private final List<Carabiner> members;
    private final TemporaryFolder data;

    private DemoCluster(List<Carabiner> members, TemporaryFolder data) {
        this.members = members;
        this.data = data;
    }

    /** Starts all members. Completes when each is in the ring. If one fails, closes the others. */
    static Future<DemoCluster> start() {
        try {
            TemporaryFolder data = TemporaryFolder.in(Path.of(System.getProperty("java.io.tmpdir")), "carabiner-demo");
            return start(openInTurn(options(data.path())), data);
        } catch (IOException failure) {
            return Future.failedFuture(failure);
        }
    }

    private static Future<DemoCluster> start(List<Future<Carabiner>> opening, TemporaryFolder data) {
        return Future.join(opening)
                .compose(open -> Future.join(
                        opening.stream().map(member -> member.result().join()).toList()))
                .map(joined ->
                        new DemoCluster(opening.stream().map(Future::result).toList(), data))
                .recover(failure -> closeAll(opening.stream()
                                .filter(Future::succeeded)
                                .map(Future::result)
                                .toList())
                        .andThen(closed -> delete(data))
                        .transform(closed -> Future.failedFuture(failure)));
    }

    /**
     * If two members join Hazelcast at once, the first can get the news of the second before its own
     * admission. It then discards that news, and Hazelcast logs warnings until it has sent it again.
     */
    private static List<Future<Carabiner>> openInTurn(List<CarabinerOptions> members) {
        List<Future<Carabiner>> opening = new ArrayList<>();
        Future<?> previous = Future.succeededFuture();
        for (CarabinerOptions options : members) {
            // On another thread, because Vert.x warns of an instance that is created on an event loop.
            Future<Carabiner> member = previous.compose(open -> Future.fromCompletionStage(
                            CompletableFuture.supplyAsync(() -> Carabiner.open(new VertxOptions(), options))))
                    .compose(opened -> opened);
            opening.add(member);
            previous = member;
        }
        return opening;
    }

    private static List<CarabinerOptions> options(Path data) throws IOException {
        int firstPort = FreePorts.find(1).get(0);
        // The HTTP port keeps its default, so that each member takes the next free one
        // from 8080 on.
        return IntStream.range(0, SIZE)
                .mapToObj(i -> CarabinerOptions.defaults()
                        .with(Map.of(
                                "name",
                                "member-" + (i + 1),
                                "cluster.name",
                                "demo",
                                "cluster.port",
                                "0",
                                "cluster.meshPort",
                                Integer.toString(i == 0 ? firstPort : 0),
                                "cluster.join",
                                "127.0.0.1:" + firstPort,
                                "data.dir",
                                data.resolve("member-" + (i + 1)).toString(),
                                "cluster.raft",
                                Integer.toString(SIZE))))
                .toList();
    }

    List<Carabiner> members() {
        return members;
    }

    /**
     * Closes one member after the other, so that each can hand over its work to the remaining ones.
     * The last member has no other to take its work, and cannot reach a majority, so it only closes
     * its gateways.
     */
    Future<Void> close() {
        return closeAll(members).andThen(closed -> delete(data));
    }

    /** Blocks, but only once the members have closed. */
    private static void delete(TemporaryFolder data) {
        try {
            data.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static Future<Void> closeAll(List<Carabiner> members) {
        Future<Void> closed = Future.succeededFuture();
        for (int i = 0; i < members.size(); i++) {
            Carabiner member = members.get(i);
            boolean last = i == members.size() - 1;
            closed = closed.eventually(() -> last ? member.vertx().close() : member.close());
        }
        return closed;
    }
}
