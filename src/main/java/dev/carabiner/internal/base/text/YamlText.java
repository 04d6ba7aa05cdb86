package dev.carabiner.internal.base.text;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.ConstructNode;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.CollectionNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.Schema;

/**
 * Reads YAML and JSON as people and templates write them. Every scalar stays text, so that a name
 * such as {@code 0x10} or {@code no} is kept as it was written.
 */
public final class YamlText {
    private static final int DEPTH_LIMIT = 16;

    /** Each takes some 400 bytes of heap. A token file of the largest size has up to 70,000. */
    private static final int VALUE_LIMIT = 100_000;

    /** In characters, with each alias and each tag written out. */
    private static final int EXPANSION_LIMIT = 4_000_000;

    /** Ansible marks text that it must not expand as {@code !unsafe}. */
    private static final Set<Tag> TEXT_TAGS =
            Set.of(Tag.STR, Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.NULL, new Tag("!unsafe"));

    private static final Pattern JSON = Pattern.compile("\\s*\\{");
    private static final Pattern AFTER_LINE_BREAK = Pattern.compile("(?<=[\r\n])");

    private YamlText() {}

    /** Tells nothing from text. Quoted words are always text. */
    private static final class NothingOrText implements Schema {
        @Override
        public ScalarResolver getScalarResolver() {
            return (text, plain) -> plain && Words.isNothing(text) ? Tag.NULL : Tag.STR;
        }

        @Override
        public Map<Tag, ConstructNode> getSchemaTagConstructors() {
            return Map.of();
        }
    }

    /**
     * Returns the one document of the text, or empty if it has none. Skips documents without
     * content, such as the one after a last {@code ---}.
     *
     * @param label names the file in the parser's messages
     * @throws YamlEngineException if the text is not YAML
     * @throws IllegalArgumentException if it has several documents, or passes a limit; the message
     *     names the line
     */
    public static Optional<Node> parse(String label, String text) {
        LoadSettings settings = LoadSettings.builder()
                .setLabel(label)
                .setSchema(new NothingOrText())
                // The parser fails if its buffer ends within a surrogate pair.
                .setBufferSize(text.length() + 1)
                // Ansible writes an alias for each list that repeats.
                .setMaxAliasesForCollections(Integer.MAX_VALUE)
                .build();
        String yaml = withSpacesForTabs(text);
        try {
            requireWithinLimits(new Parse(settings).parseString(yaml));
        } catch (NumberFormatException overflow) {
            throw new YamlEngineException("an escape that is no character", overflow); // The parser lets it through.
        }
        Optional<Node> found = Optional.empty();
        for (Node document : documents(settings, yaml)) {
            if (isNothing(document)) {
                continue;
            }
            if (found.isPresent()) {
                throw new IllegalArgumentException(line(document) + "a second document (expected: one)");
            }
            found = Optional.of(document);
        }
        return found;
    }

    /**
     * The parser refuses tabs that YAML and JSON allow. Those that indent YAML stay, and are
     * refused, because their width is unknown.
     */
    private static String withSpacesForTabs(String text) {
        if (JSON.matcher(text).lookingAt()) {
            return text.replace('\t', ' ');
        }
        return AFTER_LINE_BREAK
                .splitAsStream(text)
                .map(line -> {
                    String content = line.stripLeading();
                    int indent = content.isEmpty() || content.startsWith("#") ? 0 : line.length() - content.length();
                    return line.substring(0, indent) + line.substring(indent).replace('\t', ' ');
                })
                .collect(Collectors.joining());
    }

    private static List<Node> documents(LoadSettings settings, String yaml) {
        List<Node> documents = new ArrayList<>();
        try {
            new Compose(settings).composeAllFromString(yaml).forEach(documents::add);
        } catch (IllegalArgumentException unfit) {
            throw new YamlEngineException("a tag that is no name", unfit); // The parser lets it through.
        }
        return documents;
    }

    /** The library has no limit of depth, and counts aliases but not what they stand for. */
    private static void requireWithinLimits(Iterable<Event> events) {
        record Open(Optional<Anchor> anchor, int start) {}
        Deque<Open> open = new ArrayDeque<>();
        Map<Anchor, Integer> lengths = new HashMap<>();
        int values = 0;
        int length = 0;
        for (Event event : events) {
            switch (event) {
                case CollectionStartEvent start -> {
                    open.push(new Open(start.getAnchor(), length));
                    length += 1 + start.getTag().orElse("").length();
                    // Until the collection ends, its alias would make it endless.
                    start.getAnchor().ifPresent(anchor -> lengths.put(anchor, EXPANSION_LIMIT));
                    values++;
                }
                case CollectionEndEvent _ -> {
                    int own = length - open.element().start();
                    open.pop().anchor().ifPresent(anchor -> lengths.put(anchor, own));
                }
                case ScalarEvent scalar -> {
                    int own = 1
                            + scalar.getTag().orElse("").length()
                            + scalar.getValue().length();
                    scalar.getAnchor().ifPresent(anchor -> lengths.put(anchor, own));
                    length += own;
                    values++;
                }
                case AliasEvent alias -> length += lengths.getOrDefault(alias.getAlias(), 0);
                default -> {}
            }
            require(open.size(), DEPTH_LIMIT, "levels", event);
            require(values, VALUE_LIMIT, "keys and values", event);
            require(length, EXPANSION_LIMIT, "characters, with each alias written out", event);
        }
    }

    private static void require(int count, int limit, String unit, Event event) {
        if (count > limit) {
            throw new IllegalArgumentException(
                    line(event.getStartMark()) + "beyond a limit (expected: at most " + limit + " " + unit + ")");
        }
    }

    /** Whether the node is a word for nothing, or an empty text, list or section. */
    public static boolean isEmpty(Node node) {
        return node instanceof CollectionNode<?> collection
                ? collection.getValue().isEmpty()
                : isNothing(node) || text(node).filter(String::isEmpty).isPresent();
    }

    /** Whether the node is a word for nothing, without quotes. */
    public static boolean isNothing(Node node) {
        return node instanceof ScalarNode && node.getTag().equals(Tag.NULL);
    }

    /**
     * Returns the text of a scalar as it was written. Empty for a list, a section, and a scalar with
     * a tag such as {@code !vault}, whose text is not its value.
     */
    public static Optional<String> text(Node node) {
        return node instanceof ScalarNode scalar && TEXT_TAGS.contains(node.getTag())
                ? Optional.of(scalar.getValue())
                : Optional.empty();
    }

    /** Returns the start of a message about this node, such as {@code "line 3: "}. */
    public static String line(Node node) {
        return line(node.getStartMark());
    }

    /** The same, for a place that the parser names. */
    public static String line(Optional<Mark> place) {
        return place.map(mark -> "line " + (mark.getLine() + 1) + ": ").orElse("");
    }
}
