package dev.carabiner.api.dropin;

import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import dev.carabiner.cluster.CarabinerClusterManager;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.ClusteredSessionStore;
import io.vertx.spi.cluster.hazelcast.ConfigUtil;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.concurrent.atomic.AtomicInteger;

/** A web application with clustered sessions and an HA verticle, which runs on either cluster manager. */
public final class Shop {
    private static final AtomicInteger CASHIERS = new AtomicInteger();

    private Shop() {}

    /** Must run once in the cluster. */
    public static final class Cashier extends VerticleBase {
        @Override
        public Future<?> start() {
            return vertx.eventBus()
                    .consumer("cashier", order -> order.reply("paid"))
                    .completion()
                    .onSuccess(listens -> CASHIERS.incrementAndGet());
        }
    }

    /** Takes {@code STOCK}, or anything else for Carabiner. Both read Carabiner's variables. */
    public static void main(String[] args) {
        HazelcastClusterManager manager = args[0].equals("STOCK") ? stockOnLoopback() : new CarabinerClusterManager();
        Vertx vertx = Vertx.builder()
                .with(new VertxOptions().setHAEnabled(true))
                .withClusterManager(manager)
                .buildClustered()
                .await();
        vertx.sharedData().getLockWithTimeout("start", 60_000).await().release();

        Router router = Router.router(vertx);
        router.route("/user/*").handler(SessionHandler.create(ClusteredSessionStore.create(vertx, 1)));
        router.route("/user/login").handler(request -> {
            request.session().put("user", "ada");
            request.end("in");
        });
        router.route("/user/logout").handler(request -> {
            request.session().destroy();
            request.end("out");
        });
        router.route("/user/state")
                .handler(request -> request.end(request.session().isEmpty() ? "out" : "in"));
        router.route("/hire")
                .respond(request -> vertx.deployVerticle(Cashier.class.getName(), new DeploymentOptions().setHa(true)));
        router.route("/cashiers").handler(request -> request.end(CASHIERS.toString()));
        router.route("/pay")
                .handler(request -> vertx.eventBus()
                        .<String>request("cashier", "order")
                        .onComplete(reply -> request.end(reply.body()), request::fail));
        router.route("/nodes")
                .handler(request ->
                        request.end(Integer.toString(manager.getNodes().size())));
        router.route("/safe")
                .blockingHandler(request -> request.end(Boolean.toString(
                        manager.getHazelcastInstance().getPartitionService().isClusterSafe())));
        int port = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        System.out.println("serves http://127.0.0.1:" + port);
    }

    /** Changes only how the nodes find each other. */
    private static HazelcastClusterManager stockOnLoopback() {
        Config config = ConfigUtil.loadConfig()
                .setClusterName(System.getenv("CARABINER_CLUSTER_NAME"))
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.phone.home.enabled", "false");
        NetworkConfig network =
                config.getNetworkConfig().setPort(Integer.parseInt(System.getenv("CARABINER_CLUSTER_MESH_PORT")));
        network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        network.getJoin().getAutoDetectionConfig().setEnabled(false);
        network.getJoin().getMulticastConfig().setEnabled(false);
        network.getJoin().getTcpIpConfig().setEnabled(true).addMember(System.getenv("CARABINER_CLUSTER_JOIN"));
        return new HazelcastClusterManager(config);
    }
}
