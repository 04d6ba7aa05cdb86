package dev.carabiner.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.seat.LogLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Checks the manifest for Kubernetes against the settings of a member, and its parts against
 * each other.
 */
@SuppressWarnings("unchecked") // YAML gives maps of maps.
class KubernetesTest {
    private final Manifest manifest = Manifest.read();

    KubernetesTest() throws IOException {}

    @Test
    void members_foundTheClusterTogether() {
        List<ParsedOptions> members = manifest.pods(List.of("10.1.0.7", "10.1.0.8", "10.1.0.9"));
        String domain = "." + Manifest.at(manifest.kind("StatefulSet"), "spec", "serviceName");

        assertThat(members).hasSize(3).allSatisfy(member -> {
            assertThat(member.cluster().raft()).hasValue(members.size());
            assertThat(member.cluster().join().stream().map(JoinAddress::host))
                    .containsExactlyElementsOf(members.stream()
                            .map(other -> other.name().orElseThrow() + domain)
                            .toList());
            assertThat(member.cluster().join())
                    .allMatch(address -> address.port().orElse(5901)
                            == member.cluster().meshPort().number());
        });
    }

    @Test
    void pods_haveTheSeccompProfileThatRestrictedNamespacesDemand() {
        Object type = Manifest.at(
                manifest.kind("StatefulSet"), "spec", "template", "spec", "securityContext", "seccompProfile", "type");

        assertThat(type).isEqualTo("RuntimeDefault");
    }

    @Test
    void variables_areSettings() {
        assertThat(manifest.environment("10.1.0.7", "carabiner-0").keySet())
                .isSubsetOf(Arrays.stream(OptionKey.values())
                        .map(OptionKey::variable)
                        .toList());
    }

    @Test
    void membersFindEachOther_beforeTheyAreReady() {
        Map<String, Object> names =
                manifest.named("Service", (String) Manifest.at(manifest.kind("StatefulSet"), "spec", "serviceName"));

        assertThat(Manifest.at(names, "spec", "clusterIP")).isEqualTo("None");
        assertThat(Manifest.at(names, "spec", "publishNotReadyAddresses")).isEqualTo(true);
        assertThat(Manifest.at(manifest.kind("StatefulSet"), "spec", "podManagementPolicy"))
                .isEqualTo("Parallel");
    }

    @Test
    void dataDirectory_isAClaimOfThePod_thatItsUserMayWrite() {
        Map<String, Object> set = manifest.kind("StatefulSet");
        Map<String, Object> user =
                (Map<String, Object>) Manifest.at(set, "spec", "template", "spec", "securityContext");
        String directory = manifest.pods(List.of("10.1.0.7"))
                .get(0)
                .dataDir()
                .orElseThrow()
                .toString();

        assertThat((List<Object>) Manifest.at(manifest.container(), "volumeMounts"))
                .contains(Map.of("name", Manifest.at(claim(), "metadata", "name"), "mountPath", directory));
        assertThat(user).containsEntry("fsGroup", Manifest.at(user, "runAsGroup"));
        // Kubernetes keeps the claims by default.
        assertThat((Map<String, Object>) Manifest.at(set, "spec"))
                .doesNotContainKey("persistentVolumeClaimRetentionPolicy");
    }

    /** The page "Data directory" has the reasons: twice the leases and six logs in a file, and three files. */
    @Test
    void claim_holdsTheLargestJournals() {
        long leases = manifest.pods(List.of("10.1.0.7")).get(0).locks().memoryBytes();
        String storage = (String) Manifest.at(claim(), "spec", "resources", "requests", "storage");

        assertThat(Long.parseLong(storage.replace("Gi", "")) << 30)
                .isGreaterThan(3 * (2 * leases + 6 * LogLimits.DEFAULT.bytes()));
    }

    private Map<String, Object> claim() {
        return ((List<Map<String, Object>>) Manifest.at(manifest.kind("StatefulSet"), "spec", "volumeClaimTemplates"))
                .get(0);
    }

    @Test
    void everyPart_selectsTheMembers() {
        Object labels = Manifest.at(manifest.kind("StatefulSet"), "spec", "template", "metadata", "labels");
        List<Object> selected = new ArrayList<>(List.of(
                Manifest.at(manifest.named("Service", "carabiner"), "spec", "selector"),
                Manifest.at(manifest.named("Service", "carabiner-members"), "spec", "selector"),
                Manifest.at(manifest.kind("StatefulSet"), "spec", "selector", "matchLabels"),
                Manifest.at(manifest.kind("PodDisruptionBudget"), "spec", "selector", "matchLabels"),
                Manifest.at(manifest.kind("NetworkPolicy"), "spec", "podSelector", "matchLabels")));

        assertThat(selected).containsOnly(labels);
    }

    @Test
    void ports_areThoseOfTheMember() {
        ParsedOptions member = manifest.pods(List.of("10.1.0.7")).get(0);
        Map<String, Object> container = manifest.container();
        Map<String, Integer> ports = new java.util.HashMap<>();
        for (Map<String, Object> port : (List<Map<String, Object>>) Manifest.at(container, "ports")) {
            ports.put((String) Manifest.at(port, "name"), (Integer) Manifest.at(port, "containerPort"));
        }

        assertThat(ports)
                .containsEntry("http", member.http().port().orElseThrow().number())
                .containsEntry("mesh", member.cluster().meshPort().number());
    }

    /** {@link ProbeIT} runs that program, also with TLS. */
    @Test
    void probes_runTheProbeOfTheImage() {
        Map<String, Object> container = manifest.container();

        assertThat(Manifest.at(container, "readinessProbe", "exec", "command"))
                .isEqualTo(List.of("carabiner-probe", "ready"));
        assertThat(Manifest.at(container, "startupProbe", "exec", "command"))
                .isEqualTo(Manifest.at(container, "livenessProbe", "exec", "command"))
                .isEqualTo(List.of("carabiner-probe", "live"));
    }

    @Test
    void pod_waitsBeforeItStops_evenWhereMinReadySecondsIsIgnored() {
        Map<String, Object> set = manifest.kind("StatefulSet");
        int wait = (Integer) Manifest.at(set, "spec", "minReadySeconds");

        assertThat(Manifest.at(manifest.container(), "lifecycle", "preStop", "exec", "command"))
                .isEqualTo(List.of("sleep", Integer.toString(wait)));
        assertThat((Integer) Manifest.at(set, "spec", "template", "spec", "terminationGracePeriodSeconds"))
                .isGreaterThan(wait + 25);
    }
}
