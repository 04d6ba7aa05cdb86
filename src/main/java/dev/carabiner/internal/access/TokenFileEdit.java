package dev.carabiner.internal.access;

import dev.carabiner.internal.base.text.FileText;
import dev.carabiner.internal.base.text.YamlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Adds an entry to a token file in the style of that file. Comments, layout and encoding stay, and
 * JSON stays JSON.
 */
final class TokenFileEdit {
    private static final Pattern LINE_BREAK = Pattern.compile("\r\n?|\n");
    private static final Pattern DASH = Pattern.compile("(?m)^([ :]*)-(?:\\s|$)");
    private static final Pattern COMMA = Pattern.compile("(?:\\s|#[^\r\n]*+)*+,");

    private final FileText file;
    private final String text;
    private final TokenEntry entry;
    private final String lineBreak;

    private TokenFileEdit(FileText file, TokenEntry entry) {
        this.file = file;
        this.text = file.text();
        this.entry = entry;
        Matcher first = LINE_BREAK.matcher(text);
        this.lineBreak = first.find() ? first.group() : "\n";
    }

    /**
     * Returns the file with the entry at the end of its list.
     *
     * @throws IllegalArgumentException if members could not use the file; the message names the line
     */
    static FileText add(FileText file, TokenEntry entry) {
        TokenFileEdit edit = new TokenFileEdit(file, entry);
        Optional<Node> root = TokenFile.compose(file.text());
        List<TokenEntry> expected = new ArrayList<>();
        root.ifPresent(node -> expected.addAll(TokenFile.of(node).entries()));
        expected.add(entry);
        FileText changed = root.map(node -> edit.into((MappingNode) node)).orElseGet(edit::begin);
        if (!TokenFile.parse(changed.text()).entries().equals(expected)) {
            throw new IllegalArgumentException(
                    "a new entry would change another one (expected: a line break at the end of the file)");
        }
        if (changed.bytes().length <= file.bytes().length) { // The file is written in place, and may only grow.
            throw new IllegalArgumentException("tokens: a long empty value (expected: a list, or nothing)");
        }
        return changed;
    }

    /** Returns the entry as an item of a block list whose dashes have this indentation. */
    static String block(TokenEntry entry, int indent) {
        String margin = " ".repeat(indent);
        return margin + "- subject: " + quoted(entry.subject()) + "\n"
                + margin + "  hash: " + entry.hash() + "\n"
                + margin + "  scopes: " + scopes(entry) + "\n"
                + entry.expires()
                        .map(end -> margin + "  expires: " + end + "\n")
                        .orElse("");
    }

    private String json() {
        return "{\"subject\": " + quoted(entry.subject()) + ", \"hash\": " + quoted(entry.hash()) + ", \"scopes\": "
                + scopes(entry)
                + entry.expires().map(end -> ", \"expires\": \"" + end + "\"").orElse("") + "}";
    }

    private static String scopes(TokenEntry entry) {
        return entry.scopes().all().stream()
                .map(scope -> quoted(scope.toString()))
                .collect(Collectors.joining(", ", "[", "]"));
    }

    /** The text contains no control characters, so only these two need escaping. */
    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private FileText begin() {
        return insertLines(text.length(), "tokens:\n" + block(entry, 2));
    }

    private FileText into(MappingNode root) {
        if (root.getValue().isEmpty()) {
            return file.replace(end(root) - 1, end(root) - 1, "\"tokens\": [" + json() + "]");
        }
        NodeTuple field = root.getValue().get(0);
        Node key = field.getKeyNode();
        Node value = field.getValueNode();
        boolean inBraces = root.getFlowStyle() == FlowStyle.FLOW;
        if (value instanceof SequenceNode list) {
            if (list.getFlowStyle() == FlowStyle.BLOCK) {
                return intoBlock(list, end(root));
            }
            if (inBraces || !YamlText.isEmpty(list) || lineStart(end(list)) > start(list)) {
                return intoBrackets(list);
            }
        }
        if (inBraces) {
            boolean colon = text.substring(end(key), start(value)).contains(":");
            String gap = start(value) == end(value) ? " " : "";
            return file.replace(start(value), end(value), (colon ? gap : ": ") + "[" + json() + "]");
        }
        int from = text.startsWith(": ", start(value) - 2) ? start(value) - 1 : start(value);
        // The lines come later in the text, so inserting them does not move the value.
        return insertLines(
                        end(root), block(entry, key.getStartMark().orElseThrow().getColumn() + 2))
                .replace(from, end(value), "");
    }

    private FileText intoBlock(SequenceNode list, int documentEnd) {
        Matcher dash = DASH.matcher(text);
        int indent = dash.find(lineStart(start(list))) ? dash.group(1).length() : 0;
        return insertLines(documentEnd, block(entry, indent));
    }

    private FileText intoBrackets(SequenceNode list) {
        int close = end(list) - 1;
        String margin = text.substring(lineStart(close), close);
        FileText added = margin.isBlank()
                ? insertLines(lineStart(close), margin + (margin.contains("\t") ? "\t" : "  ") + json() + "\n")
                : file.replace(close, close, (list.getValue().isEmpty() ? "" : " ") + json());
        if (list.getValue().isEmpty()) {
            return added;
        }
        // A pair without braces ends, for the parser, behind the bracket.
        int last = Math.min(end(list.getValue().getLast()), close);
        return COMMA.matcher(text).region(last, close).lookingAt() ? added : added.replace(last, last, ",");
    }

    private FileText insertLines(int at, String lines) {
        return file.replace(at, at, ((lineStart(at) == at ? "" : "\n") + lines).replace("\n", lineBreak));
    }

    private int lineStart(int index) {
        return Math.max(text.lastIndexOf('\n', index - 1), text.lastIndexOf('\r', index - 1)) + 1;
    }

    private int start(Node node) {
        return index(node.getStartMark().orElseThrow());
    }

    private int end(Node node) {
        return index(node.getEndMark().orElseThrow());
    }

    private int index(Mark mark) {
        return text.offsetByCodePoints(0, mark.getIndex());
    }
}
