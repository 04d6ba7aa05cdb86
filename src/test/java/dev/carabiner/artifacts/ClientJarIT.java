package dev.carabiner.artifacts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ConsumerProcess;
import dev.carabiner.EntityOptions;
import dev.carabiner.EntityType;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.TypedEntities;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the artifact {@code carabiner-client}, alone and in applications of {@code src/it/consumers}. */
@ExtendWith(SharedMembers.class)
final class ClientJarIT {
    /** The name of a class in a class file, but not that of a resource. */
    private static final Pattern OWN_CLASS =
            Pattern.compile("dev/carabiner/(?!shaded/)[a-z/]*[A-Z][\\w$]*+(?!\\.class)");

    /** As Maven has resolved it for an application. */
    private final String jar = ConsumerProcess.libraries("beside-vertx-4").get(0);

    @TempDir
    private Path logs;

    /** The message that the application on Vert.x 4 sends. */
    public record Bill(String order) {}

    @Test
    void jar_hasNothingThatCouldHideAFileOfTheApplication_andCarriesItsNotices() throws IOException {
        try (JarFile client = new JarFile(jar)) {
            assertThat(client.stream().filter(entry -> !entry.isDirectory()).map(JarEntry::getName))
                    .filteredOn(name -> !name.matches("(META-INF/(services/)?)?dev.carabiner.*"))
                    .containsExactlyInAnyOrder(
                            "META-INF/MANIFEST.MF",
                            "META-INF/LICENSE",
                            "META-INF/LIBRARIES.txt",
                            "META-INF/NOTICE",
                            "META-INF/FastDoubleParser-LICENSE",
                            "META-INF/FastDoubleParser-ThirdParty-LICENSE",
                            "META-INF/Schubfach-LICENSE",
                            // Spring reads these two from every jar.
                            "META-INF/spring/org.springframework.boot.autoconfigure.AutoConfiguration.imports",
                            "META-INF/spring-configuration-metadata.json");
            assertThat(text(client, "META-INF/LICENSE")).isEqualTo(Files.readString(Path.of("LICENSE")));
        }
        assertThat(ModuleFinder.of(Path.of(jar)).find("dev.carabiner")).isPresent();
    }

    @Test
    void sbom_namesEachLibraryInTheJar() throws IOException {
        try (JarFile client = new JarFile(jar)) {
            String sbom = text(client, "META-INF/dev/carabiner/client.cdx.json");
            List<String> libraries = new ArrayList<>();
            for (JarEntry entry : Collections.list(client.entries())) {
                if (entry.getName().endsWith("pom.properties")
                        && !entry.getName().contains("jctools")) {
                    Properties pom = new Properties();
                    pom.load(client.getInputStream(entry));
                    libraries.add(pom.get("groupId") + "/" + pom.get("artifactId") + "@" + pom.get("version"));
                }
            }
            assertThat(libraries)
                    .anyMatch(library -> library.contains("/vertx-core@5."))
                    .allMatch(sbom::contains);
        }
    }

    @Test
    void jar_hasEachClassThatItsPublicTypesUse() throws IOException {
        try (JarFile client = new JarFile(jar)) {
            Deque<String> open = new ArrayDeque<>(client.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.matches("dev/carabiner/(\\w+/)?[\\w$]+\\.class"))
                    .toList());
            assertThat(open).contains("dev/carabiner/shedlock/CarabinerLockProvider.class");
            Set<String> seen = new HashSet<>(open);
            for (String name = open.poll(); name != null; name = open.poll()) {
                for (String used : OWN_CLASS
                        .matcher(text(client, name))
                        .results()
                        .map(found -> found.group() + ".class")
                        .filter(seen::add)
                        .toList()) {
                    assertThat(client.getEntry(used))
                            .as("%s, which %s uses", used, name)
                            .isNotNull();
                    open.add(used);
                }
            }
        }
    }

    @Test
    void verticle_ofVertx4_worksOnItsContext_andIsRefusedWhatCannotWork(ThreeMembers members) throws IOException {
        EntityType<Bill, String> type =
                EntityType.of("vertx-4-bills", Bill.class, String.class).openToClients(Bill.class);
        TypedEntities<Bill, String> host = members.member(0)
                .keyed()
                .entities(
                        type,
                        EntityOptions.defaults().withPartitions(1),
                        context -> Future.succeededFuture(bill -> Future.succeededFuture("billed " + bill.order())));
        TestCluster.await(host.ready());
        try (ConsumerProcess application = ConsumerProcess.start(
                logs,
                List.of("beside-vertx-4"),
                Map.of(),
                "app.Billing",
                members.urls().get(0))) {
            application.await(Pattern.compile("left the partitions"));

            assertThat(application.text())
                    .containsPattern("works: \\{\"token\":\\d+} on the verticle's context")
                    .containsSubsequence(
                            "replied: billed 42 on the verticle's context",
                            "blocking: thread: vert.x-eventloop-thread-",
                            "here use AsyncClient)",
                            "ending: endsWithVerticle: true (expected: false",
                            "stopped partition 0",
                            "left the partitions");
        } finally {
            TestCluster.await(host.close());
        }
    }

    @Test
    void webFlux_onTheNettyOfBoot3_locksAndMeasures_andMayNotBlock(ThreeMembers members) throws Exception {
        assertThat(ConsumerProcess.libraries("webflux"))
                .anyMatch(library -> library.contains("netty-transport-4.1."))
                .noneMatch(library -> library.contains("vertx-core"));

        try (ConsumerProcess application = ConsumerProcess.start(
                logs,
                List.of("webflux"),
                Map.of(),
                "app.Application",
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--carabiner.client.members=" + members.urls().get(0))) {
            String url = "http://127.0.0.1:"
                    + application
                            .await(Pattern.compile("Netty started on port (\\d+)"))
                            .group(1);

            assertThat(post(url + "/orders/webflux")).matches("billed webflux with token \\d+ under leases: 1.0");
            assertThat(post(url + "/blocking")).matches("thread: reactor-http-.* is an event loop.*");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bothArtifacts_inEitherOrder_areRefused(boolean clientFirst, ThreeMembers members) throws IOException {
        List<String> jars = new ArrayList<>(ConsumerProcess.libraries("client"));
        jars.add(clientFirst ? 0 : jars.size(), jar);

        try (ConsumerProcess entries = ConsumerProcess.start(
                logs, "client", jars, "app.Entries", members.urls().get(0))) {
            for (String entry : List.of("member", "blocking", "async")) {
                entries.await(Pattern.compile(entry + ": .*class path: both carabiner and carabiner-client"));
            }
        }
    }

    private static String post(String url) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .timeout(TestCluster.TIMEOUT)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private static String text(JarFile jar, String name) throws IOException {
        return new String(jar.getInputStream(jar.getEntry(name)).readAllBytes(), ISO_8859_1);
    }
}
