package dev.carabiner.internal.settings;

import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.base.text.FileText;
import dev.carabiner.internal.base.text.PlatformText;
import dev.carabiner.internal.base.text.YamlText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * A YAML or JSON file of settings: nested or dotted keys, scalars, and lists for keys that take
 * several values. A key whose value is nothing counts as not written.
 */
final class OptionsFile {
    private final String name;
    private final Set<OptionKey> seen = EnumSet.noneOf(OptionKey.class);
    private final Map<OptionKey, Settings.Text> texts = new EnumMap<>(OptionKey.class);

    private OptionsFile(String name) {
        this.name = name;
    }

    static Map<OptionKey, Settings.Text> read(String name) {
        OptionsFile file = new OptionsFile(name);
        file.parse(file.readText()).ifPresent(root -> file.readSection("", root));
        return file.texts;
    }

    private String readText() {
        // The file is read once, so it may be a pipe.
        try (InputStream in = Files.newInputStream(PlatformText.path(name))) {
            return FileText.read(in).text();
        } catch (IOException unreadable) {
            throw new InvalidOptionException("config: " + name + " (expected: a readable file)", unreadable);
        } catch (IllegalArgumentException unfit) {
            throw new InvalidOptionException("config: " + name + ": " + unfit.getMessage(), unfit);
        }
    }

    private Optional<Node> parse(String text) {
        try {
            return YamlText.parse(name, text);
        } catch (YamlEngineException | IllegalArgumentException malformed) {
            if (malformed instanceof MarkedYamlEngineException marked && Settings.mayHoldSecret(text)) {
                // The message of the parser quotes the file.
                String place = marked.getProblemMark()
                        .map(mark -> ", line " + (mark.getLine() + 1))
                        .orElse("");
                throw new InvalidOptionException(
                        "config: " + name + place + " (expected: YAML)\n" + marked.getProblem());
            }
            String hint = malformed instanceof ReaderException ? ", in UTF-8 or with a byte order mark" : "";
            throw new InvalidOptionException(
                    "config: " + name + " (expected: YAML" + hint + ")\n" + malformed.getMessage(), malformed);
        }
    }

    private void readSection(String prefix, Node section) {
        if (YamlText.isEmpty(section)) {
            return;
        }
        if (!(section instanceof MappingNode entries)) {
            throw refused(prefix, section, "a section of keys");
        }
        for (NodeTuple entry : entries.getValue()) {
            String key = shown(entry.getKeyNode());
            readEntry(prefix.isEmpty() ? key : prefix + "." + key, entry.getValueNode());
        }
    }

    private void readEntry(String key, Node value) {
        Optional<OptionKey> known = Arrays.stream(OptionKey.values())
                .filter(option -> !option.isFlagOnly() && option.path().equalsIgnoreCase(key))
                .findFirst();
        if (known.isPresent()) {
            if (!seen.add(known.get())) {
                throw refused(key, value, "each key once");
            }
            text(known.get(), value).ifPresent(text -> texts.put(known.get(), new Settings.Text(text, name)));
        } else if (isSection(key)) {
            readSection(key, value);
        } else {
            throw refused(key, value, "a known key: " + knownKeys(key));
        }
    }

    private Optional<String> text(OptionKey key, Node value) {
        if (key.isList() && value instanceof SequenceNode list && !YamlText.isEmpty(list)) {
            // With one member less in cluster.join, the others might not wait for a quorum.
            if (list.getValue().stream().anyMatch(YamlText::isNothing)) {
                throw refused(key.path(), list, "a value in each entry");
            }
            return Optional.of(list.getValue().stream()
                    .map(entry -> scalar(key, entry, list))
                    .collect(Collectors.joining(",")));
        }
        boolean unset = YamlText.text(value)
                .map(text -> (YamlText.isNothing(value) || text.isBlank()) && Settings.leavesUnset(key, text))
                .orElseGet(() -> YamlText.isEmpty(value));
        return unset ? Optional.empty() : Optional.of(scalar(key, value, value));
    }

    private String scalar(OptionKey key, Node node, Node whole) {
        String entries = key == OptionKey.CLUSTER_JOIN ? "a list of " + JoinAddress.EXPECTED : "a list of words";
        String text =
                YamlText.text(node).orElseThrow(() -> refused(key.path(), whole, key.isList() ? entries : "one value"));
        if (text.indexOf(FileText.UNREADABLE) >= 0) {
            throw refused(key.path(), node, "a file in UTF-8 or UTF-16");
        }
        return text;
    }

    private static boolean isSection(String key) {
        return Arrays.stream(OptionKey.values()).anyMatch(option -> startsWith(option, key + "."));
    }

    private static boolean startsWith(OptionKey option, String prefix) {
        return option.path().toLowerCase(Locale.ROOT).startsWith(prefix.toLowerCase(Locale.ROOT));
    }

    /** Returns the known keys of the nearest section that exists. */
    private static String knownKeys(String key) {
        int end = 0;
        for (int dot = key.indexOf('.'); dot >= 0 && isSection(key.substring(0, dot)); dot = key.indexOf('.', end)) {
            end = dot + 1;
        }
        String prefix = key.substring(0, end);
        return Arrays.stream(OptionKey.values())
                .filter(option -> !option.isFlagOnly() && startsWith(option, prefix))
                .map(OptionKey::path)
                .collect(Collectors.joining(", "));
    }

    private InvalidOptionException refused(String key, Node value, String expected) {
        return new InvalidOptionException((key.isEmpty() ? "config" : key) + ": " + Settings.shown(key, shown(value))
                + " (expected: " + expected + ") in " + name);
    }

    private static String shown(Node node) {
        if (node instanceof MappingNode) {
            return "a section";
        }
        return node instanceof SequenceNode ? "a list" : YamlText.text(node).orElse("a value tagged " + node.getTag());
    }
}
