package dev.carabiner.internal.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The manifest for Kubernetes, or a sample of its page, as Kubernetes understands it. */
@SuppressWarnings("unchecked") // YAML gives maps of maps.
public final class Manifest {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");

    private final List<Map<String, Object>> documents = new ArrayList<>();

    private Manifest(String yaml) {
        new Load(LoadSettings.builder().build())
                .loadAllFromString(yaml)
                .forEach(document -> documents.add((Map<String, Object>) document));
    }

    public static Manifest read() throws IOException {
        return new Manifest(Files.readString(Path.of("docker/kubernetes.yaml")));
    }

    /** The sample in this section of the page "Kubernetes". */
    public static Manifest sample(String heading) throws IOException {
        return new Manifest(blocks(heading, "yaml").get(0));
    }

    /** The blocks of code in this section of that page. The first section has the title as its heading. */
    public static List<String> blocks(String heading, String language) throws IOException {
        String page = Files.readString(Path.of("src/site/markdown/kubernetes.md"));
        String section = page.split("# " + Pattern.quote(heading) + "\n", -1)[1].split("\n## ", -1)[0];
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(section)
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** The value at this path. */
    static Object at(Map<String, Object> document, String... path) {
        Object value = document;
        for (String step : path) {
            value = Objects.requireNonNull(((Map<String, Object>) value).get(step), step);
        }
        return value;
    }

    Map<String, Object> kind(String kind) {
        return documents.stream()
                .filter(document -> kind.equals(document.get("kind")))
                .findFirst()
                .orElseThrow();
    }

    Map<String, Object> named(String kind, String name) {
        return documents.stream()
                .filter(document -> kind.equals(document.get("kind")))
                .filter(document -> name.equals(at(document, "metadata", "name")))
                .findFirst()
                .orElseThrow();
    }

    Map<String, Object> container() {
        return ((List<Map<String, Object>>) at(pod(), "containers")).get(0);
    }

    private Map<String, Object> pod() {
        return documents.stream()
                .filter(document -> "apps/v1".equals(document.get("apiVersion")))
                .map(workload -> (Map<String, Object>) at(workload, "spec", "template", "spec"))
                .findFirst()
                .orElseThrow();
    }

    /** The container's {@code command}, without its {@code args}. */
    public List<String> command() {
        return (List<String>) at(container(), "command");
    }

    /**
     * Returns a text of the manifest in which folders take the place of the container's mounts.
     *
     * @param secrets has a folder for each secret
     * @param claim stands for the pod's own volume
     */
    public String mounted(String text, Path secrets, Path claim) {
        Map<Object, Path> folders = new HashMap<>();
        for (Map<String, Object> volume : (List<Map<String, Object>>) pod().getOrDefault("volumes", List.of())) {
            folders.put(at(volume, "name"), secrets.resolve((String) at(volume, "secret", "secretName")));
        }
        String result = text;
        for (Map<String, Object> mount : (List<Map<String, Object>>) at(container(), "volumeMounts")) {
            result = result.replace(
                    (String) at(mount, "mountPath"),
                    folders.getOrDefault(at(mount, "name"), claim).toString());
        }
        return result;
    }

    /** The environment of a pod with this address and name. */
    public Map<String, String> environment(String address, String name) {
        Map<String, String> fields =
                Map.of("status.podIP", address, "metadata.name", name, "metadata.namespace", "default");
        Map<String, String> environment = new LinkedHashMap<>();
        for (Map<String, Object> variable : (List<Map<String, Object>>) at(container(), "env")) {
            String value = variable.containsKey("value")
                    ? (String) at(variable, "value")
                    : fields.get((String) at(variable, "valueFrom", "fieldRef", "fieldPath"));
            // A value can refer only to the variables before it.
            String expanded = REFERENCE
                    .matcher(Objects.requireNonNull(value))
                    .replaceAll(reference -> Objects.requireNonNull(environment.get(reference.group(1))));
            environment.put((String) at(variable, "name"), expanded);
        }
        environment.remove("NAMESPACE"); // Only other variables use it.
        return environment;
    }

    /** The settings of pods with these addresses. */
    List<ParsedOptions> pods(List<String> addresses) {
        List<ParsedOptions> pods = new ArrayList<>();
        for (String address : addresses) {
            pods.add(ParsedOptions.load(environment(address, "carabiner-" + pods.size()), Map.of()));
        }
        return pods;
    }
}
