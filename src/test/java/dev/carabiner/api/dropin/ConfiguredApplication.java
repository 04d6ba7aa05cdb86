package dev.carabiner.api.dropin;

import com.hazelcast.config.Config;
import com.hazelcast.config.ConfigXmlGenerator;
import com.hazelcast.core.Hazelcast;
import dev.carabiner.ChildProcess;
import dev.carabiner.TestJvm;
import dev.carabiner.cluster.CarabinerClusterManager;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.spi.cluster.hazelcast.ConfigUtil;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * An application that configures Hazelcast itself, and takes one lock and keeps it. It is a process
 * of its own, because its other settings come from the environment.
 */
final class ConfiguredApplication {
    static final String LOCK = "kept";
    static final String HELD = "held";
    static final String FAILED = "failed: ";

    /** How the cluster manager gets the configuration. */
    enum Way {
        CLUSTER_XML,
        CONFIG,
        OWN_INSTANCE
    }

    private ConfiguredApplication() {}

    public static void main(String[] args) {
        Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
                .withClusterManager(manager(Way.valueOf(args[0])))
                .buildClustered()
                .compose(vertx -> vertx.sharedData().getLockWithTimeout(LOCK, 60_000))
                .onSuccess(lock -> System.out.println(HELD))
                .onFailure(failure -> System.out.println(FAILED + failure.getMessage()));
    }

    private static CarabinerClusterManager manager(Way way) {
        return switch (way) {
            case CLUSTER_XML -> new CarabinerClusterManager();
            case CONFIG -> new CarabinerClusterManager(ConfigUtil.loadConfig());
            case OWN_INSTANCE -> {
                Config config = ConfigUtil.loadConfig();
                config.getMemberAttributeConfig()
                        .setAttribute("__vertx.nodeId", UUID.randomUUID().toString());
                yield new CarabinerClusterManager(Hazelcast.newHazelcastInstance(config));
            }
        };
    }

    /** Starts the application with a data directory in this folder, and these settings. */
    static ChildProcess start(Path folder, Way way, Config config, Map<String, String> settings) throws IOException {
        Path classes = Files.createDirectory(folder.resolve("classes"));
        Files.writeString(classes.resolve("cluster.xml"), new ConfigXmlGenerator().generate(config));
        List<String> command = TestJvm.java(TestJvm.programAndTests() + File.pathSeparator + classes);
        command.addAll(List.of(ConfiguredApplication.class.getName(), way.name()));
        ProcessBuilder builder = new ProcessBuilder(command);
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("CARABINER_"));
        environment.put("CARABINER_DATA_DIR", folder.resolve("data").toString());
        settings.forEach((key, value) -> environment.put(LockHolder.variable(key), value));
        return ChildProcess.start(folder, builder);
    }
}
