package dev.carabiner.internal.cli.init;

import static dev.carabiner.internal.cli.init.Layout.require;

import dev.carabiner.internal.base.text.FileText;
import dev.carabiner.internal.base.text.YamlText;
import dev.carabiner.internal.settings.ParsedOptions;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** A settings file whose values can be replaced, while its comments, encoding and other lines stay. */
record SettingsText(Path path, FileText file) {
    /** Returns each setting as JSON, by its dotted key. */
    Map<String, String> values() {
        Map<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        fields().forEach((key, field) -> values.put(key, json(field.getValueNode())));
        return values;
    }

    SettingsText with(String key, Object value) {
        return withJson(key, Json.encode(value));
    }

    SettingsText withJson(String key, String json) {
        Map<String, String> expected = values();
        if (json.equals(expected.put(key, json))) {
            return this;
        }
        NodeTuple field = fields().get(key);
        int length = file.text().length();
        SettingsText changed = new SettingsText(
                path,
                field == null
                        ? file.replace(
                                length, length, (file.text().endsWith("\n") ? "" : "\n") + key + ": " + json + "\n")
                        : file.replace(end(field.getKeyNode()), end(field.getValueNode()), ": " + json));
        require(changed.has(expected), path, "init cannot change " + key, "that setting written out, without an alias");
        return changed;
    }

    private boolean has(Map<String, String> expected) {
        try {
            return values().equals(expected);
        } catch (RuntimeException noYaml) {
            return false;
        }
    }

    private Map<String, NodeTuple> fields() {
        Map<String, NodeTuple> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        collect("", (MappingNode) YamlText.parse(path.toString(), file.text()).orElseThrow(), fields);
        return fields;
    }

    private static void collect(String prefix, MappingNode section, Map<String, NodeTuple> fields) {
        for (NodeTuple field : section.getValue()) {
            String key = prefix + YamlText.text(field.getKeyNode()).orElse("");
            if (field.getValueNode() instanceof MappingNode inner) {
                collect(key + ".", inner, fields);
            } else {
                fields.put(key, field);
            }
        }
    }

    private static String json(Node value) {
        if (value instanceof SequenceNode list) {
            return list.getValue().stream().map(SettingsText::json).collect(Collectors.joining(",", "[", "]"));
        }
        return YamlText.isNothing(value)
                ? "null"
                : Json.encode(YamlText.text(value).orElse(""));
    }

    /** A list with dashes would end only at the next key. */
    private int end(Node node) {
        if (node instanceof SequenceNode list && list.getFlowStyle() == FlowStyle.BLOCK) {
            return end(list.getValue().get(list.getValue().size() - 1));
        }
        return file.text()
                .offsetByCodePoints(0, node.getEndMark().map(Mark::getIndex).orElseThrow());
    }

    /** Returns the settings as a member would read them. */
    ParsedOptions load() throws IOException {
        Path draft = Files.createTempFile("carabiner", ".yaml");
        try {
            return ParsedOptions.load(
                    Map.of(), Map.of("config", Files.write(draft, file.bytes()).toString()));
        } finally {
            Files.delete(draft);
        }
    }
}
