package dev.carabiner.peers;

import com.typesafe.config.ConfigFactory;
import dev.carabiner.bench.driver.Driver;
import dev.carabiner.bench.driver.KeyCallers;
import dev.carabiner.bench.driver.Orders;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.pattern.Patterns;

/** Drives Pekko Cluster Sharding, inside one of three members. Messages are strings, its cheapest kind. */
public final class PekkoDriver {
    private static final int SHARDS = 128;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private PekkoDriver() {}

    public static void main(String[] args) throws IOException {
        Orders.serve(System.out::println, order -> start(Layout.of(order)));
    }

    private static Driver start(Layout layout) throws Exception {
        Map<String, Object> settings = Map.of(
                "pekko.loglevel",
                "ERROR",
                "pekko.actor.provider",
                "cluster",
                "pekko.remote.artery.canonical.hostname",
                "127.0.0.1",
                "pekko.remote.artery.canonical.port",
                layout.port(layout.index(), 0),
                "pekko.cluster.min-nr-of-members",
                Layout.MEMBERS,
                "pekko.cluster.seed-nodes",
                List.of("pekko://bench@" + layout.address(0, 0)));
        ActorSystem system =
                ActorSystem.create("bench", ConfigFactory.parseMap(settings).withFallback(ConfigFactory.load()));
        ActorRef region = ClusterSharding.get(system).start("bench", Props.create(Echo.class, Echo::new), new Keys());
        CompletableFuture<Void> up = new CompletableFuture<>();
        Cluster.get(system).registerOnMemberUp((Runnable) () -> up.complete(null));
        up.get(2, TimeUnit.MINUTES);
        Context callers = Vertx.vertx().getOrCreateContext();
        return order -> KeyCallers.run(
                callers,
                order,
                (key, body) -> Future.fromCompletionStage(Patterns.ask(region, key + " " + body, TIMEOUT), callers));
    }

    private static final class Keys extends ShardRegion.HashCodeMessageExtractor {
        Keys() {
            super(SHARDS);
        }

        @Override
        public String entityId(Object message) {
            return message instanceof String text ? text.substring(0, text.indexOf(' ')) : null;
        }
    }

    private static final class Echo extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(String.class, text -> getSender().tell(text, ActorRef.noSender()))
                    .build();
        }
    }
}
