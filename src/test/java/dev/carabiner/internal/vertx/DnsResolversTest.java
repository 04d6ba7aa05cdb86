package dev.carabiner.internal.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.cluster.TestCluster;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class DnsResolversTest {
    @Test
    void close_whileALoopOpensItsFirstConnection_ends() {
        VertxInternal vertx = (VertxInternal) Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        DnsResolvers.createAllOnClose(vertx);
        var resolvers = vertx.nameResolver().nettyAddressResolverGroup();
        var acceptor =
                (SingleThreadEventExecutor) vertx.acceptorEventLoopGroup().next();
        resolvers.getResolver(acceptor);
        CompletableFuture<Void> stalled = new CompletableFuture<>();
        CompletableFuture<Void> goOn = new CompletableFuture<>();
        acceptor.execute(() -> {
            stalled.complete(null);
            goOn.join();
        });
        TestCluster.awaitUntil("the acceptor stalls", stalled::isDone);
        int pendingBefore = acceptor.pendingTasks();

        Future<Void> closed = vertx.close();
        TestCluster.awaitUntil("Vert.x closes its resolvers", () -> acceptor.pendingTasks() > pendingBefore);
        resolvers.getResolver(vertx.eventLoopGroup().next());
        goOn.complete(null);

        TestCluster.await(closed);
        assertThat(acceptor.isTerminated()).isTrue();
    }
}
