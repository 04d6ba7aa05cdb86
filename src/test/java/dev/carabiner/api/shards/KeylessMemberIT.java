package dev.carabiner.api.shards;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.Member;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.cluster.ClusterSettings;
import io.vertx.core.Future;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class KeylessMemberIT {
    @Test
    void clusterWithoutKeys_hasAnEmptyRing_andServesLocksAndEntities() {
        Map<String, String> settings = Map.of("http.port", "0", "ring.keys", "false", "locks.spread", "true");
        Carabiner member =
                await(Carabiner.join(new VertxOptions(), new ClusterSettings(1, settings).nextMember(Map.of())));
        Future<Void> parked =
                member.keyed().entities("no host").send("key", 1, new DeliveryOptions().setSendTimeout(600_000));
        try {
            assertThat(member.ring().owner("key")).isEmpty();
            CarabinerClient client = await(CarabinerClient.connect(member.vertx(), member.http()));
            assertThat(await(client.call("ring.get", new JsonObject())).getJsonArray("members"))
                    .isEmpty();
            assertThat(await(client.call("members.list", new JsonObject()))
                            .getJsonArray("members")
                            .getJsonObject(0)
                            .getMap())
                    .containsEntry("keys", false)
                    .containsEntry("weight", 1.0);
            await(client.locks()
                    .acquire("lock", LockOptions.defaults().waitingForEver())
                    .compose(Lease::release)
                    .eventually(client::close));
            await(member.keyed()
                    .entities("kind", (key, lease) -> Future.succeededFuture(message -> Future.succeededFuture()))
                    .send("key", 1));

            await(member.ring().takeKeys());
            assertThat(member.ring().isMine("key")).isTrue();
            assertThat(member.members()).allMatch(Member::takesKeys);
        } finally {
            await(member.close());
        }
        assertThat(parked.cause()).hasMessageContaining("this member has left");
    }
}
