package dev.carabiner.internal.tools.conform.judge;

import dev.carabiner.internal.tools.conform.judge.Entry.Report;
import dev.carabiner.internal.tools.conform.judge.Entry.Side;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads transcripts from text. Each line has the time in milliseconds, what happened, in most cases
 * the number of the socket, and more words:
 *
 * <pre>
 * 0 open 0
 * 5 ask 0 ID lock.acquire leaseId=a wait=1000
 * 6 ok 0 ID token=7 ttl=1500
 * 9 report held 7
 * 9 pause 2000 (what the task asks for)
 * </pre>
 */
final class TranscriptText {
    private final Set<String> spent = new HashSet<>();
    private final List<Entry> entries = new ArrayList<>();
    private Optional<Long> pause = Optional.empty();
    private long over;

    private TranscriptText() {}

    static Transcript parse(String text) {
        TranscriptText read = new TranscriptText();
        text.lines().map(String::strip).filter(line -> !line.isEmpty()).forEach(line -> read.add(line.split(" +")));
        Task task = new Task("jobs", 1_500, 1_000, 1_000, read.pause, Optional.empty(), Optional.empty());
        return new Transcript(task, Rule.L2, Set.of(Report.values()), read.spent, read.entries, read.over + 10);
    }

    private void add(String[] words) {
        long at = Long.parseLong(words[0]);
        over = at;
        switch (words[1]) {
            case "spent" -> spent.add(words[2]);
            case "pause" -> pause = Optional.of(Long.valueOf(words[2]));
            case "report" ->
                entries.add(new Entry.Reported(
                        at,
                        Report.valueOf(words[2].toUpperCase(Locale.ROOT)),
                        words.length > 3 ? Long.parseLong(words[3]) : 0));
            default -> entries.add(entry(at, Integer.parseInt(words[2]), words));
        }
    }

    private static Entry entry(long at, int socket, String[] words) {
        return switch (words[1]) {
            case "open" -> new Entry.Opened(at, socket, words.length > 3 ? words[3] : "a", Optional.empty());
            case "welcome" -> new Entry.Welcomed(at, socket, words.length > 3);
            case "ask" -> new Entry.Asked(at, socket, words[3], words[4], fields(words, 5));
            case "ok" -> new Entry.Answered(at, socket, words[3], "", fields(words, 4));
            case "error" -> new Entry.Answered(at, socket, words[3], words[4], Map.of());
            case "tell" -> new Entry.EventSent(at, socket, words[3], fields(words, 4));
            case "silence" -> new Entry.Silenced(at, socket);
            case "limit" -> new Entry.Limited(at, socket, Long.parseLong(words[3]));
            case "close" ->
                new Entry.Closed(
                        at, socket, Integer.parseInt(words[3]), Side.valueOf(words[4].toUpperCase(Locale.ROOT)));
            default -> throw new IllegalArgumentException(words[1] + ": unknown");
        };
    }

    private static Map<String, Object> fields(String[] words, int first) {
        Map<String, Object> fields = new HashMap<>();
        for (int i = first; i < words.length; i++) {
            String[] field = words[i].split("=", 2);
            Object value = field[1].matches("\\d+") ? Long.valueOf(field[1]) : field[1];
            fields.put(field[0], field[0].equals("topics") ? List.of(value) : value);
        }
        return fields;
    }
}
