package dev.carabiner.internal.hazelcast;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.Carabiner;
import dev.carabiner.cluster.ClusterSettings;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.consensus.host.DataDirectory;
import dev.carabiner.internal.consensus.host.MemberRegisters;
import dev.carabiner.internal.settings.ParsedOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** No setting starts a voter without a directory, so the test wires one up, without Hazelcast. */
final class VoterInMemoryIT {
    @Test
    void join_besideAVoterWithoutADirectory_namesItAndTheStep_andStoresNothingOfItsGroup() throws Exception {
        ClusterSettings settings = new ClusterSettings(3, Map.of("http.port", "0"));
        ParsedOptions old = settings.nextMember(Map.of("name", "old", "data.dir", "", "cluster.form", "true"));
        BusTls tls = BusTls.read(old.cluster());
        MemberMesh mesh = new MemberMesh(old, () -> SharedSettings.of(old, tls), tls, "id");
        Vertx vertx = Vertx.vertx();
        try {
            await(mesh.open(vertx, old.cluster().name(), "127.0.0.1", "127.0.0.1", Optional.empty()));
            MemberRegisters registers = await(MemberRegisters.open(
                    vertx, mesh.get(), new MemberRegisters.Self("id", "old", Optional.empty()), true, old));
            TestCluster.awaitUntil("a group", () -> registers.status().group().isPresent());

            ParsedOptions joining = settings.nextMember(Map.of("name", "new"));
            assertThatThrownBy(() -> await(Carabiner.open(new VertxOptions(), joining)))
                    .hasMessageContaining("the voter old has no data.dir")
                    .hasMessageContaining("Voters in memory");
            assertThat(DataDirectory.read(joining.dataDir().orElseThrow()).generation())
                    .isEmpty();
            await(registers.close());
        } finally {
            await(mesh.close().eventually(vertx::close));
        }
    }
}
