package dev.carabiner.internal.settings;

import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.base.text.ByteSize;
import dev.carabiner.internal.base.text.DurationText;
import dev.carabiner.internal.base.text.PlatformText;
import dev.carabiner.internal.base.text.Words;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The settings as the user wrote them. Each method reads one as a value within its bounds, or
 * throws an exception that names the bounds.
 */
final class Settings {
    static final String NOT_SHOWN = "(not shown)";

    private static final Pattern SECRET_KEY = Pattern.compile("(?im)^[^#\\v]*(credential|private key)|\\Aremote");
    private static final String PRINTABLE = "printable ASCII without spaces";
    private static final String NONE = "none";

    /** Helm writes a million as {@code 1e+06}, and Jinja the result of a division as {@code 4.0}. */
    private static final Pattern WHOLE_FLOAT = Pattern.compile("\\d{1,10}\\.0|\\d(?:\\.\\d{1,9})?[eE]\\+0?\\d");

    /** Finds, in one name of a path, what a shell, Kubernetes, a template, Windows or systemd would replace. */
    private static final Pattern VARIABLE = Pattern.compile("\\$[A-Za-z_{(]|\\{\\{|^%[A-Za-z_]\\w*+%|^%[A-Za-z]$");

    private final Map<OptionKey, Text> texts;
    private final List<String> ignored;

    private Settings(Map<OptionKey, Text> texts, List<String> ignored) {
        this.texts = texts;
        this.ignored = List.copyOf(ignored);
    }

    /** The text of a setting and its origin, which is empty for a value that a program set. */
    record Text(String value, String origin) {}

    static Settings none() {
        return new Settings(new EnumMap<>(OptionKey.class), List.of());
    }

    /**
     * Gathers the settings of file, environment and flags; a later source overrides an earlier one.
     */
    static Settings gather(Map<String, String> environment, Map<String, String> flags) {
        Map<OptionKey, Text> texts = new EnumMap<>(OptionKey.class);
        String file = withoutLineBreak(flags.getOrDefault("config", environment.getOrDefault("CARABINER_CONFIG", "")));
        if (!Words.isNothing(file)) {
            texts.putAll(OptionsFile.read(file));
        }
        List<String> ignored = new ArrayList<>();
        for (OptionKey key : OptionKey.values()) {
            // Compose files and scripts pass an unset variable as an empty one.
            String value = environment.getOrDefault(key.variable(), "");
            if (key.isFlagOnly() || leavesUnset(key, value)) {
                continue;
            }
            if (ServiceVariables.contain(key.variable(), environment)) {
                ignored.add(key.variable() + "=" + value);
            } else {
                texts.put(key, new Text(value, "the environment, " + key.variable()));
            }
        }
        flags.forEach((path, value) -> {
            if (path.equals("config")) {
                return;
            }
            OptionKey key = known(path, value);
            // An empty flag takes back what the file or the environment has set.
            boolean clears = value.isEmpty() && key.defaultText().isEmpty();
            if (clears || !leavesUnset(key, value)) {
                texts.put(key, new Text(value, "the flags"));
            }
        });
        return new Settings(texts, ignored);
    }

    /**
     * Whether the text is a word for nothing. {@code None} is not, for settings that know the word
     * {@code none}.
     */
    static boolean leavesUnset(OptionKey key, String text) {
        boolean knowsNone = key == OptionKey.HTTP_PORT || key == OptionKey.LIMITS_RATE || key == OptionKey.AUTH_MODE;
        return Words.isNothing(text.strip()) && !(knowsNone && text.strip().equalsIgnoreCase(NONE));
    }

    /** Returns these settings, overridden by the given ones. */
    Settings and(Map<String, String> overriding) {
        Map<OptionKey, Text> merged = new EnumMap<>(OptionKey.class);
        merged.putAll(texts);
        overriding.forEach((path, value) -> merged.put(known(path, value), new Text(value, "")));
        return new Settings(merged, ignored);
    }

    private static OptionKey known(String path, String value) {
        return OptionKey.of(path)
                .orElseThrow(() -> new InvalidOptionException(path + ": " + shown(path, value)
                        + " (expected: a known key: "
                        + Arrays.stream(OptionKey.values()).map(OptionKey::path).collect(Collectors.joining(", "))
                        + ")"));
    }

    static String shown(String path, String value) {
        return mayHoldSecret(path) ? NOT_SHOWN : value;
    }

    /** Whether a key or a file may have a secret of {@code remote.*}, even under a misspelt or misplaced key. */
    static boolean mayHoldSecret(String text) {
        return SECRET_KEY.matcher(text).find();
    }

    /** Variables of the environment that the platform has set, with their values. */
    List<String> ignored() {
        return ignored;
    }

    boolean has(OptionKey key) {
        return texts.containsKey(key);
    }

    /** Returns the text without white space around it, such as the line break of a secret. */
    String text(OptionKey key) {
        return written(key).strip();
    }

    private String written(OptionKey key) {
        Text text = texts.get(key);
        return text == null ? key.defaultText() : text.value();
    }

    /** Returns the one of these words that the setting is, in any letter case. */
    String oneOf(OptionKey key, List<String> words) {
        return oneOf(key, words, UnaryOperator.identity());
    }

    /** The same, for words that have other names too. */
    String oneOf(OptionKey key, List<String> words, UnaryOperator<String> meaning) {
        String text = meaning.apply(text(key));
        // Tools that follow YAML 1.1 read off as a boolean, and write it back as false.
        return words.stream()
                .filter(word -> word.equalsIgnoreCase(text) || (word.equals("off") && isNo(text)))
                .findFirst()
                .orElseThrow(() -> refused(key, String.join(", ", words)));
    }

    /** Whether the text says no in a word. Outside a flag, 0 is a number. */
    private static boolean isNo(String text) {
        return Words.isNo(text) && !text.equals("0");
    }

    /** Returns a word of printable characters, or empty if the text is empty. */
    Optional<String> optionalWord(OptionKey key, int maxLength) {
        return text(key).isEmpty() ? Optional.empty() : Optional.of(word(key, maxLength));
    }

    String word(OptionKey key, int maxLength) {
        String text = text(key);
        boolean fits = !text.isEmpty() && text.length() <= maxLength;
        if (!fits || !text.chars().allMatch(unit -> unit > 0x20 && unit < 0x7f)) {
            throw refused(key, "1 to " + maxLength + " characters of " + PRINTABLE);
        }
        return text;
    }

    String host(OptionKey key) {
        if (!JoinAddress.isHost(text(key))) {
            throw refused(key, "a host name or address, without brackets and port");
        }
        return text(key);
    }

    Port port(OptionKey key) {
        return new Port(integer(key, 0, Port.MAX), texts.containsKey(key));
    }

    /** Returns the port, or empty for the word {@code none}. */
    Optional<Port> portOrNone(OptionKey key) {
        return integerOrNone(key, 0, Port.MAX).stream()
                .mapToObj(number -> new Port(number, texts.containsKey(key)))
                .findFirst();
    }

    List<JoinAddress> addresses(OptionKey key, int maxCount) {
        String text = text(key);
        if (text.isEmpty()) {
            return List.of();
        }
        String expected = "1 to " + maxCount + " entries of " + JoinAddress.EXPECTED;
        List<JoinAddress> addresses = read(
                key,
                expected,
                all -> Arrays.stream(all.split(",", -1))
                        .map(String::strip)
                        .map(JoinAddress::parse)
                        .toList());
        if (addresses.size() > maxCount) {
            throw refused(key, expected);
        }
        return addresses;
    }

    /** Returns the entries of a comma-separated list, each read by {@code reader}. */
    List<String> entries(OptionKey key, int maxCount, Function<String, String> reader, String each) {
        if (text(key).isEmpty()) {
            return List.of();
        }
        String expected = "1 to " + maxCount + " entries of " + each;
        List<String> entries = read(
                key,
                expected,
                all -> Arrays.stream(all.split(",", -1))
                        .map(String::strip)
                        .map(reader)
                        .distinct()
                        .toList());
        if (entries.size() > maxCount) {
            throw refused(key, expected);
        }
        return entries;
    }

    /** Returns the file that the setting names, without opening it; empty if it names none. */
    Optional<PemFile> pemFile(OptionKey key) {
        return text(key).isEmpty() ? Optional.empty() : Optional.of(new PemFile(key.path(), path(key)));
    }

    /**
     * Returns the path that the setting names. The locale must have its characters, because Vert.x
     * opens files by their names.
     */
    Path path(OptionKey key) {
        return path(key, "the path of a file");
    }

    /** Returns the directory that the setting names, or empty if the text is empty. */
    Optional<Path> directory(OptionKey key) {
        return text(key).isEmpty() ? Optional.empty() : Optional.of(path(key, "the path of a directory"));
    }

    private Path path(OptionKey key, String expected) {
        boolean known = PlatformText.isKeptByTheJdk(text(key));
        String hint = known ? expected : "only characters that the locale has; set LC_ALL=C.UTF-8";
        Path path = read(key, hint, stripped -> atHome(Path.of(withoutLineBreak(written(key)))));
        // A folder with such a name stays in use if it exists, because it may hold data.
        for (Path part = path; part != null && !Files.exists(part); part = part.getParent()) {
            String name = String.valueOf(part.getFileName());
            if (VARIABLE.matcher(name).find() || (part.getParent() == null && name.startsWith("~"))) {
                throw refused(
                        key,
                        expected + ", with " + name
                                + " written out, or a path that exists; only ~/ is expanded, to the home directory");
            }
        }
        return path;
    }

    /** No shell expands {@code ~} in a file. If the literal path exists, it stays in use, because it may hold data. */
    private static Path atHome(Path path) {
        return path.startsWith("~") && !Files.exists(path)
                ? Path.of(System.getProperty("user.home") + path.toString().substring(1))
                : path;
    }

    /** The name of a file may end in a space, so this strips less than {@link #text}. */
    private static String withoutLineBreak(String path) {
        return path.replaceFirst("(?<![\\r\\n])[\\r\\n]++$", "");
    }

    int integer(OptionKey key, int min, int max) {
        String expected = min + " to " + max;
        int value = read(key, expected, Settings::wholeNumber);
        if (value < min || value > max) {
            throw refused(key, expected);
        }
        return value;
    }

    private static int wholeNumber(String text) {
        return Integer.parseInt(
                WHOLE_FLOAT.matcher(text).matches()
                        ? new BigDecimal(text).stripTrailingZeros().toPlainString()
                        : text);
    }

    /** Returns an integer, or empty for {@code none} or a word for no. */
    OptionalInt integerOrNone(OptionKey key, int min, int max) {
        if (text(key).equalsIgnoreCase(NONE) || isNo(text(key))) {
            return OptionalInt.empty();
        }
        String expected = "none, or " + min + " to " + max;
        int value = read(key, expected, Settings::wholeNumber);
        if (value < min || value > max) {
            throw refused(key, expected);
        }
        return OptionalInt.of(value);
    }

    double decimal(OptionKey key, double min, double max) {
        String expected = min + " to " + max;
        double value = read(key, expected, Double::parseDouble);
        if (!(value >= min && value <= max)) {
            throw refused(key, expected);
        }
        return value;
    }

    boolean flag(OptionKey key) {
        if (!Words.isYes(text(key)) && !Words.isNo(text(key))) {
            throw refused(key, "true or false, yes or no, on or off");
        }
        return Words.isYes(text(key));
    }

    Duration duration(OptionKey key, Duration min, Duration max) {
        String expected = DurationText.format(min) + " to " + DurationText.format(max);
        Duration value = read(key, expected + ", " + DurationText.EXPECTED, DurationText::parse);
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw refused(key, expected);
        }
        return value;
    }

    /**
     * Returns a duration in whole seconds, for settings that are used in seconds and would lose
     * a fraction.
     */
    Duration wholeSeconds(OptionKey key, Duration min, Duration max) {
        Duration value = duration(key, min, max);
        if (value.toMillis() % 1000 != 0) {
            throw refused(key, "whole seconds");
        }
        return value;
    }

    int bytes(OptionKey key, int min, int max) {
        String expected = ByteSize.format(min) + " to " + ByteSize.format(max);
        long value =
                min == 0 && Words.isNo(text(key)) ? 0 : read(key, expected + ", " + ByteSize.EXPECTED, ByteSize::parse);
        if (value < min || value > max) {
            throw refused(key, expected);
        }
        return (int) value;
    }

    InvalidOptionException refused(OptionKey key, String expected) {
        return new InvalidOptionException(message(key, expected));
    }

    private String message(OptionKey key, String expected) {
        Text text = texts.get(key);
        String origin = text == null || text.origin().isEmpty() ? "" : " in " + text.origin();
        return key.path() + ": " + (key.isSecret() ? NOT_SHOWN : text(key)) + " (expected: " + expected + ")" + origin;
    }

    private <T> T read(OptionKey key, String expected, Function<String, T> reader) {
        try {
            return reader.apply(text(key));
        } catch (IllegalArgumentException unreadable) {
            throw new InvalidOptionException(message(key, expected), unreadable);
        }
    }
}
