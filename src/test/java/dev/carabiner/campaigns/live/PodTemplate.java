package dev.carabiner.campaigns.live;

import dev.carabiner.ChildProcess;
import dev.carabiner.TestJvm;
import dev.carabiner.internal.settings.Manifest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Starts pods that find each other by DNS, as behind a headless Service. A hosts file stands in for DNS.
 *
 * @param directory for the files that the pods share, their volumes, and a folder with the output of each
 * @param nodes those that serve a pod in remote mode
 */
record PodTemplate(PodMode mode, Path directory, List<LiveMember> nodes) {
    private static final String SERVICE = "shop-members";
    private static final String SAMPLE = "An application with the ring or entities";

    /** Vert.x, not a hook, ends Hazelcast. */
    private static final String CLUSTER_XML = """
            <hazelcast xmlns="http://www.hazelcast.com/schema/config">
              <cluster-name>shop</cluster-name>
              <properties>
                <property name="hazelcast.shutdownhook.enabled">false</property>
                <property name="hazelcast.phone.home.enabled">false</property>
              </properties>
              <network>
                <join>
                  <auto-detection enabled="false"/>
                  <multicast enabled="false"/>
                  <kubernetes enabled="true"><service-dns>SERVICE</service-dns></kubernetes>
                </join>
              </network>
              <multimap name="__vertx.subs"><value-collection-type>SET</value-collection-type></multimap>
            </hazelcast>
            """.replace("SERVICE", SERVICE);

    static String name(int ordinal) {
        return "shop-" + ordinal;
    }

    /** Lets DNS list just these addresses, by the ordinals of their pods. */
    void publish(Map<Integer, String> hosts) throws IOException {
        List<String> lines = new ArrayList<>();
        hosts.forEach((ordinal, host) -> lines.add(host + " " + SERVICE + " " + name(ordinal) + "." + SERVICE));
        Path next = Files.write(directory.resolve("hosts.new"), lines);
        Files.move(next, directory.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** @param flags for the JVM */
    Pod start(Network network, int number, int ordinal, List<String> flags) throws IOException {
        Path own = Files.createDirectory(directory.resolve(network.host(number)));
        List<String> words = new ArrayList<>(network.prefix(number));
        Map<String, String> variables;
        if (mode == PodMode.STATEFUL) {
            Manifest sample = Manifest.sample(SAMPLE);
            sample.command().forEach(word -> words.add(sample.mounted(word, own, directory.resolve(name(ordinal)))));
            variables = sample.environment(network.host(number), name(ordinal));
        } else {
            variables = Map.of("CARABINER_REMOTE_MEMBERS", remoteMembers());
        }
        words.addAll(TestJvm.java(TestJvm.program() + ":target/test-classes"));
        words.addAll(flags);
        words.addAll(List.of(
                "-Xmx600m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:MetaspaceSize=256m",
                "-Dhazelcast.partition.count=13", // The default of 271 overloads two cores.
                "-Djava.net.preferIPv4Stack=true",
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4",
                "-Djava.util.logging.config.file=src/test/resources/logging.properties",
                "-Djava.io.tmpdir=" + own,
                "-Djdk.net.hosts.file=" + directory.resolve("hosts")));
        if (mode == PodMode.REMOTE) {
            words.add("-Dvertx.hazelcast.config=" + Files.writeString(own.resolve("cluster.xml"), CLUSTER_XML));
        }
        words.addAll(List.of(PodApplication.class.getName(), mode.name()));
        ProcessBuilder command = new ProcessBuilder(words);
        command.environment().keySet().removeIf(name -> name.startsWith("CARABINER_"));
        command.environment().putAll(variables);
        return new Pod(ordinal, number, network.host(number), ChildProcess.start(own, command));
    }

    /** Returns the names of the voters, as the gateway on the loopback of a pod in the StatefulSet has them. */
    List<String> votersOf(Network network, Pod pod) throws IOException {
        String port = Manifest.sample(SAMPLE)
                .environment(pod.host(), name(pod.ordinal()))
                .get("CARABINER_HTTP_PORT");
        List<String> words = new ArrayList<>(network.prefix(pod.number()));
        words.addAll(List.of("curl", "-qfsS", "--noproxy", "*", "-m", "60", "127.0.0.1:" + port + "/v1/cluster"));
        JsonObject cluster = new JsonObject(Command.run(words.toArray(String[]::new)));
        return cluster.getJsonObject("raft").getJsonArray("voters").stream()
                .map(String::valueOf)
                .toList();
    }

    private String remoteMembers() {
        return nodes.stream()
                .map(LiveMember::address)
                .map(node -> "ws://" + node.host() + ":" + node.httpPort())
                .collect(Collectors.joining(","));
    }
}
