package dev.carabiner.internal.cli.process;

import dev.carabiner.internal.base.text.Environment;
import dev.carabiner.internal.base.text.PlatformText;
import dev.carabiner.internal.cli.terminal.TextTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Starts a command with exactly the bytes that this process was given. {@link ProcessBuilder}
 * writes words in the charset of the locale, and replaces what does not fit. Such words travel in
 * ASCII instead, through a shell that restores them and then becomes the command. So the command
 * keeps the process id, and receives signals itself.
 */
public final class ExactCommand {
    /**
     * The shell script. It decodes each word that contains a backslash. It refers to the other
     * words by position, because copying all words for each word would take minutes for the files
     * of a large directory. The appended full stop keeps the shell from dropping final newlines.
     */
    private static final String RESTORE = """
            carabiner_n=0 carabiner_words=
            for carabiner_word do
              carabiner_n=$((carabiner_n + 1))
              case $carabiner_word in
                *\\\\*)
                  eval "carabiner_$carabiner_n=\\$(printf %b. \\"\\$carabiner_word\\")"
                  carabiner_words="$carabiner_words \\"\\${carabiner_$carabiner_n%.}\\"" ;;
                *) carabiner_words="$carabiner_words \\"\\${$carabiner_n}\\"" ;;
              esac
            done
            eval "exec$carabiner_words"
            """;

    private ExactCommand() {}

    /** Returns the command, with these variables besides those of this process. */
    public static ProcessBuilder of(List<String> words, Map<String, String> variables) {
        if (Stream.concat(words.stream(), variables.values().stream()).allMatch(PlatformText::isKeptByTheJdk)) {
            ProcessBuilder builder = new ProcessBuilder(words);
            builder.environment().putAll(variables);
            return builder;
        }
        List<String> carried = new ArrayList<>(List.of("sh", "-c", RESTORE, "carabiner", "env"));
        variables.forEach((name, value) -> carried.add(escaped(name + "=" + value)));
        // Some shells drop variables whose names they could not use themselves.
        Environment.ofProcess().forEach((name, value) -> {
            if (!name.matches("[A-Za-z_][A-Za-z0-9_]*")) {
                carried.add(escaped(name + "=" + value));
            }
        });
        words.forEach(word -> carried.add(escaped(word)));
        return new ProcessBuilder(carried);
    }

    /** Says why the command did not start, without the words of the JDK. */
    public static String reason(String program, IOException failure) {
        Throwable system = failure.getCause() == null ? failure : failure.getCause();
        return TextTable.printable(program) + ": "
                + String.valueOf(system.getMessage()).replaceFirst(".*error: \\d+ \\((.*)\\)\\s*", "$1")
                + " (expected: a program)";
    }

    /** Writes all but printable ASCII as {@code \0nnn}, as {@code printf %b} reads it. */
    static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        for (byte unit : PlatformText.encode(text)) {
            if (unit >= ' ' && unit < 0x7f && unit != '\\') {
                escaped.append((char) unit);
            } else {
                escaped.append(String.format("\\0%03o", Byte.toUnsignedInt(unit)));
            }
        }
        return escaped.toString();
    }
}
