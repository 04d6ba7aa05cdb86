package dev.carabiner.campaigns.live;

import dev.carabiner.ChildProcess;
import dev.carabiner.TestJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts pods that find each other by DNS, as behind a headless Service. A hosts file stands in for DNS.
 *
 * @param directory for the files that the pods share, and a folder with the output of each
 * @param nodes those that serve a pod in remote mode
 */
record PodTemplate(PodMode mode, Path directory, List<LiveMember> nodes) {
    private static final String SERVICE = "shop.test";

    /** The default of 271 partitions overloads two cores. Vert.x, not a hook, ends Hazelcast. */
    private static final String CLUSTER_XML = """
            <hazelcast xmlns="http://www.hazelcast.com/schema/config">
              <cluster-name>shop</cluster-name>
              <properties>
                <property name="hazelcast.partition.count">13</property>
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

    /** Lets DNS list just these addresses. */
    void publish(Stream<String> hosts) throws IOException {
        Path next = Files.write(
                directory.resolve("hosts.new"),
                hosts.map(host -> host + " " + SERVICE).toList());
        Files.move(next, directory.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** @param flags for the JVM */
    Pod start(Network network, int number, List<String> flags) throws IOException {
        Path own = Files.createDirectory(directory.resolve(network.host(number)));
        List<String> words = new ArrayList<>(network.prefix(number));
        words.addAll(TestJvm.java(TestJvm.program() + ":target/test-classes"));
        words.addAll(flags);
        words.addAll(List.of(
                "-Xmx600m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:MetaspaceSize=256m",
                "-Djava.net.preferIPv4Stack=true",
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4",
                "-Djava.util.logging.config.file=src/test/resources/logging.properties",
                "-Djava.io.tmpdir=" + own,
                "-Djdk.net.hosts.file=" + directory.resolve("hosts"),
                "-Dvertx.hazelcast.config=" + Files.writeString(own.resolve("cluster.xml"), CLUSTER_XML),
                PodApplication.class.getName(),
                mode.name()));
        ProcessBuilder command = new ProcessBuilder(words);
        command.environment().keySet().removeIf(name -> name.startsWith("CARABINER_"));
        if (mode == PodMode.REMOTE) {
            command.environment().put("CARABINER_REMOTE_MEMBERS", remoteMembers());
        }
        return new Pod(number, network.host(number), ChildProcess.start(own, command));
    }

    private String remoteMembers() {
        return nodes.stream()
                .map(LiveMember::address)
                .map(node -> "ws://" + node.host() + ":" + node.httpPort())
                .collect(Collectors.joining(","));
    }
}
