package dev.carabiner.released;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reads the leases and counters with which a member has resumed. */
final class StoredState {
    private StoredState() {}

    static long counter(Carabiner member, String name) throws Exception {
        return member.vertx()
                .sharedData()
                .getCounter(name)
                .compose(counter -> counter.get())
                .await(60, SECONDS);
    }

    static JsonObject lock(Carabiner member, String name) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(member.http() + "/v1/locks/" + name))
                .timeout(Duration.ofSeconds(60))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonObject(response.body());
    }

    static List<String> leases(Carabiner member, String name) throws Exception {
        JsonObject lock = lock(member, name);
        List<String> leases = new ArrayList<>();
        for (Object each : lock.getJsonArray("holders")) {
            JsonObject lease = (JsonObject) each;
            leases.add("%s %s %s %s/%s %s %s %s"
                    .formatted(
                            lock.getValue("mode"),
                            lease.getValue("leaseId"),
                            lease.getValue("token"),
                            lease.getValue("permits"),
                            lock.getValue("limit"),
                            lease.getValue("ttl"),
                            lease.getValue("holder"),
                            lease.getValue("metadata")));
        }
        return leases;
    }
}
