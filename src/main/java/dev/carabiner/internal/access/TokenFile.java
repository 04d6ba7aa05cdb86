package dev.carabiner.internal.access;

import dev.carabiner.internal.base.text.FileText;
import dev.carabiner.internal.base.text.YamlText;
import dev.carabiner.internal.protocol.BadRequests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * The accepted API tokens: a YAML file with one list, {@code tokens}, whose entries have
 * {@code subject}, {@code hash}, {@code scopes} and optionally {@code expires}. A subject may have
 * several tokens, so that one can replace another.
 *
 * <p>An empty or missing list of tokens, and an empty list of scopes, are valid. Otherwise members
 * would refuse the file after its last token is deleted, and keep that token in force.
 */
public final class TokenFile {
    private static final int MAX_SCOPES = 100;
    private static final Pattern RIGHT = Pattern.compile("^[A-Za-z]+(?::[A-Za-z]+)?");

    private final Map<String, List<TokenEntry>> byIndex = new HashMap<>();
    private final List<TokenEntry> entries = new ArrayList<>();

    private TokenFile() {}

    /**
     * Returns the subject of each hash in a file.
     *
     * @throws IllegalArgumentException if a member could not use the file
     */
    public static Map<String, String> subjects(Path file) throws IOException {
        return parse(FileText.read(file).text()).entries.stream()
                .collect(Collectors.toMap(TokenEntry::hash, TokenEntry::subject));
    }

    /**
     * Parses the text of a token file.
     *
     * @throws IllegalArgumentException naming line, field, value and expectation; never
     *     shows a hash
     */
    static TokenFile parse(String text) {
        // A file without content may be half written.
        return of(compose(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "line 1: nothing (expected: a list, tokens; to accept none, write \"tokens: []\")")));
    }

    static TokenFile of(Node root) {
        TokenFile file = new TokenFile();
        file.readAll(root);
        return file;
    }

    static Optional<Node> compose(String text) {
        try {
            return YamlText.parse("the file", text);
        } catch (YamlEngineException malformed) {
            // Only the line number: the rest of the parser's message quotes the file, which may contain a token.
            String line =
                    malformed instanceof MarkedYamlEngineException marked ? YamlText.line(marked.getProblemMark()) : "";
            throw new IllegalArgumentException(
                    line + "not YAML (expected: YAML indented with spaces, or JSON; UTF-16 needs a byte order mark)",
                    malformed);
        }
    }

    private void readAll(Node root) {
        Node list = fields(root, "", List.of("tokens")).get("tokens");
        if (list == null || YamlText.isEmpty(list)) {
            return;
        }
        if (!(list instanceof SequenceNode items)) {
            throw refused(list, "tokens", "not a list", "a list of tokens");
        }
        List<Node> nodes = items.getValue();
        for (int i = 0; i < nodes.size(); i++) {
            if (!YamlText.isEmpty(nodes.get(i))) {
                add(nodes.get(i), "tokens[" + i + "]");
            }
        }
    }

    private void add(Node node, String path) {
        Map<String, Node> fields = fields(node, path, List.of("subject", "hash", "scopes", "expires"));
        Node hash = required(fields, "hash", node, path);
        TokenEntry entry = new TokenEntry(
                value(required(fields, "subject", node, path), path + ".subject", Subject::requireOutside),
                value(hash, path + ".hash", text -> ApiToken.requireHash(text.toLowerCase(Locale.ROOT))),
                scopes(required(fields, "scopes", node, path), path + ".scopes"),
                Optional.ofNullable(fields.get("expires"))
                        .filter(text -> !YamlText.isEmpty(text))
                        .map(text -> value(text, path + ".expires", TokenFile::instant)));
        if (find(entry.hash()).isPresent()) {
            throw refused(hash, path + ".hash", "a duplicate", "each token once");
        }
        byIndex.computeIfAbsent(index(entry.hash()), first -> new ArrayList<>(1))
                .add(entry);
        entries.add(entry);
    }

    private static Scopes scopes(Node node, String path) {
        if (YamlText.isEmpty(node)) {
            return new Scopes(List.of());
        }
        if (!(node instanceof SequenceNode list)) {
            throw refused(node, path, "not a list", "a list of scopes: " + Scope.EXPECTED);
        }
        List<Node> nodes = list.getValue();
        if (nodes.size() > MAX_SCOPES) {
            throw refused(node, path, nodes.size() + " scopes", "at most " + MAX_SCOPES);
        }
        List<Scope> scopes = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            if (!YamlText.isEmpty(nodes.get(i))) {
                scopes.add(value(nodes.get(i), path + "[" + i + "]", TokenFile::scope));
            }
        }
        return new Scopes(scopes);
    }

    /** Parses a scope whose right may have any letter case. Its prefix is part of a lock name. */
    static Scope scope(String text) {
        return Scope.parse(
                RIGHT.matcher(text).replaceFirst(right -> right.group().toLowerCase(Locale.ROOT)));
    }

    private static Instant instant(String text) {
        try {
            // Ansible writes a space before the time, and strftime no colon within the offset.
            return Instant.parse(text.replace(' ', 'T').replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2"));
        } catch (DateTimeParseException unreadable) {
            throw new IllegalArgumentException(
                    "expires: " + BadRequests.printable(text)
                            + " (expected: a time in UTC, such as 2027-01-31T00:00:00Z)",
                    unreadable);
        }
    }

    private static Map<String, Node> fields(Node node, String path, List<String> known) {
        String expected = String.join(", ", known);
        if (!(node instanceof MappingNode mapping)) {
            throw refused(node, path, "not a section", "a section with " + expected);
        }
        Map<String, Node> fields = new LinkedHashMap<>();
        for (NodeTuple field : mapping.getValue()) {
            String written = YamlText.text(field.getKeyNode()).orElse("?");
            String name = written.toLowerCase(Locale.ROOT);
            if (!known.contains(name)) {
                throw refused(field.getKeyNode(), path, "unknown field " + BadRequests.printable(written), expected);
            }
            if (fields.put(name, field.getValueNode()) != null) {
                throw refused(field.getKeyNode(), path, name + " twice", "each field once");
            }
        }
        return fields;
    }

    private static Node required(Map<String, Node> fields, String name, Node of, String path) {
        Node found = fields.get(name);
        if (found == null) {
            throw refused(of, path + "." + name, "missing", "a value");
        }
        return found;
    }

    private static <T> T value(Node node, String path, Function<String, T> type) {
        if (YamlText.isNothing(node)) {
            throw refused(node, path, "nothing", "a value; put a word such as null in quotes");
        }
        String text = YamlText.text(node).orElseThrow(() -> refused(node, path, "not a string", "one value"));
        try {
            return type.apply(text);
        } catch (IllegalArgumentException unfit) {
            throw new IllegalArgumentException(YamlText.line(node) + path + ": " + unfit.getMessage(), unfit);
        }
    }

    private static IllegalArgumentException refused(Node node, String path, String what, String expected) {
        String at = path.isEmpty() ? "the file" : path;
        return new IllegalArgumentException(YamlText.line(node) + at + ": " + what + " (expected: " + expected + ")");
    }

    int size() {
        return entries.size();
    }

    /** Returns the entries in the order of the file. */
    List<TokenEntry> entries() {
        return List.copyOf(entries);
    }

    /**
     * Finds the token with this hash. The comparison takes constant time except for the first 64
     * bits, which select the bucket. Timing can therefore reveal only bits of the hash of what the
     * caller sent, which say nothing about any other token.
     */
    Optional<TokenEntry> find(String hash) {
        Optional<TokenEntry> found = Optional.empty();
        byte[] wanted = hash.getBytes(StandardCharsets.US_ASCII);
        for (TokenEntry entry : byIndex.getOrDefault(index(hash), List.of())) {
            if (MessageDigest.isEqual(entry.hash().getBytes(StandardCharsets.US_ASCII), wanted)) {
                found = Optional.of(entry);
            }
        }
        return found;
    }

    private static String index(String hash) {
        return hash.substring(0, Math.min(hash.length(), "sha256:".length() + 16));
    }

    /** Is the same for files that admit the same callers, whatever their order and comments. */
    String digest() {
        return ApiToken.hash(entries.stream()
                .map(entry -> String.join(
                        "\n",
                        entry.hash(),
                        entry.subject(),
                        entry.expires().map(Instant::toString).orElse(""),
                        entry.scopes().all().stream()
                                .map(Scope::toString)
                                .sorted()
                                .distinct()
                                .collect(Collectors.joining("\t"))))
                .sorted()
                .collect(Collectors.joining("\n")));
    }
}
