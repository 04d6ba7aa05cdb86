package dev.carabiner.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ProgramRun;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the alerts and the dashboard against the table of metrics, which another test compares
 * with a member.
 */
class MonitoringFilesTest {
    private static final Pattern METRIC = Pattern.compile("\\bcarabiner_[a-z_]+");

    private static Set<String> metrics(String text) {
        return METRIC.matcher(text)
                .results()
                .map(MatchResult::group)
                .map(name -> name.replaceFirst("_(bucket|sum|count|max)$", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"alerts.yaml", "grafana.json"})
    void metrics_areThoseOfAMember(String file) throws IOException {
        Set<String> used = metrics(Files.readString(Path.of("docker", file)));

        assertThat(used).isNotEmpty();
        assertThat(metrics(Page.named("monitoring").text())).containsAll(used);
    }

    @Test
    void page_explainsEachAlert() throws IOException {
        assertThat(Pattern.compile("- alert: (\\w+)")
                        .matcher(Files.readString(Path.of("docker/alerts.yaml")))
                        .results()
                        .map(found -> found.group(1)))
                .isNotEmpty()
                .allMatch(alert -> Page.named("monitoring").text().contains("| `" + alert + "` |"));
    }

    @Test
    @Tag("slow")
    void alerts_passTheirUnitTests_andEachFiresInOne() throws Exception {
        String tests = Files.readString(Path.of("docker/alerts-test.yaml"));
        assertThat(Pattern.compile("- alert: (\\w+)")
                        .matcher(Files.readString(Path.of("docker/alerts.yaml")))
                        .results()
                        .map(found -> found.group(1)))
                .allMatch(alert -> tests.contains("alertname=\"" + alert + "\""));

        ProgramRun run = ProgramRun.of("", Map.of(), "promtool", "test", "rules", "docker/alerts-test.yaml");

        assertThat(run.status()).as(run.output()).isZero();
    }

    /** A rate misses the first counts of a series that begins late, and one NaN makes a sum NaN. */
    @ParameterizedTest
    @ValueSource(strings = {"alerts.yaml", "grafana.json"})
    void queries_useNoLateCounter_andAddNoGaugeThatMayBeNaN(String file) throws IOException {
        assertThat(Files.readString(Path.of("docker", file)).replace("\\", ""))
                .doesNotContainPattern("\\(carabiner_requests_total(?!\\{[^}]*outcome=\"ok\")")
                .doesNotContainPattern(
                        "sum( by \\([a-z, ]+\\) )?\\(carabiner_(?!connections|sockets)\\w+(\\{[^}]*})?\\)");
    }

    @Test
    void dashboard_placesEachPanelInAPlaceOfItsOwn() throws IOException {
        Set<String> places = new TreeSet<>();
        JsonObject dashboard = new JsonObject(Files.readString(Path.of("docker/grafana.json")));
        dashboard.getJsonArray("panels").stream()
                .map(JsonObject.class::cast)
                .map(panel -> panel.getJsonObject("gridPos"))
                .forEach(place -> assertThat(places.add(place.getInteger("x") + "," + place.getInteger("y")))
                        .isTrue());
    }
}
