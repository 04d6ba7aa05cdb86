package dev.carabiner.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.BlockingLease;
import dev.carabiner.ConsumerProcess;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Builds the application of the page "Spring" from that page, and uses it as the page says. */
@ExtendWith(SharedMembers.class)
final class SpringPageIT {
    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path folder;

    @Test
    void application_billsEachRequest_andRefusesOneWhileTheLockIsHeld(ThreeMembers members) throws Exception {
        String[] args = {
            "--carabiner.client.members=" + members.urls().get(0), "--server.address=127.0.0.1", "--server.port=0"
        };
        try (ConsumerProcess shop = ConsumerProcess.start(folder, "shop", build(), "app.Shop", args)) {
            String port = shop.await(Pattern.compile("started on port (\\d+)")).group(1);
            URI order = URI.create("http://127.0.0.1:" + port + "/orders/1");

            var bills = Stream.generate(() -> send("POST", order)).limit(20).toList();
            // On a busy machine, a request can wait for longer than the page allows.
            List<Integer> statuses =
                    bills.stream().map(bill -> bill.join().statusCode()).toList();
            assertThat(statuses).contains(200).isSubsetOf(200, 409);
            BlockingLease rival = members.member(0).locks().blocking().acquire("orders/1");
            try (rival) {
                assertThat(send("POST", order).join().statusCode()).isEqualTo(409);
            }

            long billed = statuses.stream().filter(status -> status == 200).count();
            assertThat(send("GET", order).join().body()).isEqualTo(Long.toString(10 * billed));
        }
    }

    /** Writes and compiles the files of the page, except its test, and returns the class path. */
    private List<String> build() throws IOException {
        Page page = Page.named("spring");
        Path classes = Files.createDirectory(folder.resolve("classes"));
        Files.writeString(
                classes.resolve("application.properties"),
                page.blocks("properties").get(0));
        Files.writeString(classes.resolve("schema.sql"), page.blocks("sql").get(0));
        List<String> classPath = new ArrayList<>(ConsumerProcess.libraries("shop"));
        classPath.add(classes.toString());
        List<String> flags = new ArrayList<>(List.of(
                "-parameters",
                "-proc:none",
                "-d",
                classes.toString(),
                "-cp",
                String.join(File.pathSeparator, classPath)));
        for (String code : page.blocks("java").subList(0, 4)) {
            String type = code.replaceFirst("(?s).*?public (?:class|interface) (\\w+).*", "$1");
            flags.add(Files.writeString(folder.resolve(type + ".java"), code).toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, flags.toArray(String[]::new)))
                .isZero();
        return classPath;
    }

    private CompletableFuture<HttpResponse<String>> send(String method, URI order) {
        HttpRequest request = HttpRequest.newBuilder(order)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString());
    }
}
