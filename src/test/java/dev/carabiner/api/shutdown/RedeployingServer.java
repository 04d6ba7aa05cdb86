package dev.carabiner.api.shutdown;

import dev.carabiner.BlockingLease;
import dev.carabiner.Carabiner;
import dev.carabiner.EntityType;
import dev.carabiner.LockOptions;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.VertxOptions;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/**
 * Runs an application three times, each time in a new class loader, and prints how many of the
 * earlier loaders stay. The last one may stay, because the JDK may cache the last record type that it linked.
 */
public final class RedeployingServer {
    private static final int COLLECTION_LIMIT = 60;
    private static final int DEPLOYMENTS = 3;

    private RedeployingServer() {}

    /** Uses the client of the member at a URL. */
    public static final class WithClient implements Consumer<String> {
        @Override
        public void accept(String url) {
            var _ = EntityType.of("numbers", Integer.class, String.class);
            try (BlockingClient client = BlockingClient.connect(ClientOptions.of(url))) {
                var _ = client.locks()
                        .withLock("redeployed/café", LockOptions.defaults().waitingForEver(), BlockingLease::token);
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
        }
    }

    /** Runs a member with a data directory. Its other settings are in the environment. */
    public static final class WithMember implements Consumer<String> {
        @Override
        public void accept(String directory) {
            CarabinerOptions options = CarabinerOptions.load(System.getenv(), Map.of("data.dir", directory));
            Carabiner member = Carabiner.join(new VertxOptions(), options).await();
            member.vertx().sharedData().getLock("café").await().release();
            member.close().await();
        }
    }

    /** Takes {@code client JAR URL}, or {@code member JAR DIRECTORY}. */
    public static void main(String[] args) throws Exception {
        Path jar = Path.of(args[1]);
        List<WeakReference<ClassLoader>> loaders = new ArrayList<>();
        for (int i = 0; i < DEPLOYMENTS; i++) {
            loaders.add(args[0].equals("client") ? deploy(jar, WithClient.class, args[2]) : deployMember(jar, args[2]));
        }
        loaders.remove(DEPLOYMENTS - 1);
        for (int i = 0; i < COLLECTION_LIMIT && !loaders.isEmpty(); i++) {
            Thread.sleep(1_000); // Idle threads take a moment to end.
            System.gc();
            loaders.removeIf(loader -> loader.refersTo(null));
        }
        System.out.println("earlier class loaders: " + loaders.size());
    }

    /** On a thread that ends, because Vert.x and Netty leave their own objects in each thread that calls them. */
    private static WeakReference<ClassLoader> deployMember(Path jar, String directory) throws Exception {
        System.setProperty("io.netty.jfr.enabled", "false"); // As the manual says.
        FutureTask<WeakReference<ClassLoader>> deployment =
                new FutureTask<>(() -> deploy(jar, WithMember.class, directory));
        new Thread(deployment).start();
        return deployment.get();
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
}
