package dev.carabiner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.VertxOptions;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that a closed Carabiner lets its class loader go, as servers need it that redeploy an application. */
@ExtendWith(SharedMembers.class)
final class RedeployIT {
    /** Uses the client of the member at a URL. */
    public static final class WithClient implements Consumer<String> {
        @Override
        public void accept(String url) {
            EntityType<Integer, String> unused = EntityType.of("numbers", Integer.class, String.class);
            try (BlockingClient client = BlockingClient.connect(ClientOptions.of(url))) {
                long unusedToken = client.locks()
                        .withLock("redeployed/café", LockOptions.defaults().waitingForEver(), BlockingLease::token);
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
        }
    }

    /** Runs a member with its mesh at a port. */
    public static final class WithMember implements Consumer<String> {
        @Override
        public void accept(String port) {
            CarabinerOptions options = CarabinerOptions.defaults()
                    .with(Map.of(
                            "cluster.name",
                            "test-" + UUID.randomUUID(),
                            "cluster.join",
                            "127.0.0.1:" + port,
                            "cluster.meshPort",
                            port,
                            "cluster.port",
                            "0",
                            "http.port",
                            "0"));
            Carabiner member = Carabiner.join(new VertxOptions(), options).await();
            member.vertx().sharedData().getLock("café").await().release();
            member.close().await();
        }
    }

    @Test
    void client_afterItsClose_leavesNothingInTheThreadThatUsedIt(ThreeMembers members) throws Exception {
        String jar = ConsumerProcess.libraries("beside-vertx-4").get(0);

        awaitCollected(deploy(Path.of(jar), WithClient.class, members.urls().get(0)));
    }

    /** On a thread that ends, because Vert.x and Netty leave their own objects in each thread that calls them. */
    @Test
    void member_afterItsClose_leavesNothingInTheJdk() throws Exception {
        String port = TestCluster.freePorts(1).remove().toString();
        FutureTask<WeakReference<ClassLoader>> deployment =
                new FutureTask<>(() -> deploy(Path.of("target", "carabiner.jar"), WithMember.class, port));
        System.setProperty("io.netty.jfr.enabled", "false"); // As the manual says.
        try {
            new Thread(deployment).start();

            awaitCollected(deployment.get());
        } finally {
            System.clearProperty("io.netty.jfr.enabled");
        }
    }

    @SuppressWarnings("unchecked") // The same class, from another loader.
    private static WeakReference<ClassLoader> deploy(
            Path jar, Class<? extends Consumer<String>> application, String argument) throws Exception {
        URL[] classPath = {
            jar.toUri().toURL(),
            application.getProtectionDomain().getCodeSource().getLocation()
        };
        ClassLoader ofServer = Thread.currentThread().getContextClassLoader();
        URLClassLoader loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader());
        Thread.currentThread().setContextClassLoader(loader);
        try {
            ((Consumer<String>) loader.loadClass(application.getName())
                            .getConstructor()
                            .newInstance())
                    .accept(argument);
            return new WeakReference<>(loader);
        } finally {
            Thread.currentThread().setContextClassLoader(ofServer);
        }
    }

    private static void awaitCollected(WeakReference<ClassLoader> loader) throws InterruptedException {
        for (long second = 0; second < TestCluster.TIMEOUT.toSeconds() && !loader.refersTo(null); second++) {
            Thread.sleep(1_000); // Collections without a pause would starve the shared members.
            System.gc();
        }
        assertThat(loader.get()).isNull();
    }
}
