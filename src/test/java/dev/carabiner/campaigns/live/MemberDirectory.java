package dev.carabiner.campaigns.live;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * The data directory of one member, and the harm that the run does to it while no process uses it.
 * Owned by the thread of the test.
 */
final class MemberDirectory {
    /** Part of the line that a member logs when it finds damage. */
    static final String DAMAGE_LINE = " is damaged: ";

    private static final int HEADER_BYTES = 24;
    private static final int FRAME_HEADER_BYTES = 16;

    private final Path path;
    private int unseenDamages;
    private int seenLines;
    private byte[] damaged = {};

    MemberDirectory(Path path) {
        this.path = path.toAbsolutePath();
    }

    Path path() {
        return path;
    }

    void delete() {
        if (!Files.exists(path)) {
            return;
        }
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Flips a byte before the last whole frame of the journal, and says which. A change in the last
     * frame would pass for a write that never completed.
     */
    String damage(Random random) {
        try {
            Path journal = path.resolve("journal");
            byte[] bytes = Files.readAllBytes(journal);
            List<Integer> starts = starts(ByteBuffer.wrap(bytes));
            int last = starts.size() - 1;
            // Among thousands of frames, an even choice would hardly ever hit those at the edges.
            int at = switch (random.nextInt(3)) {
                case 0 -> random.nextInt(starts.get(Math.min(2, last)));
                case 1 -> random.nextInt(starts.get(last - 1), starts.get(last));
                default -> random.nextInt(starts.get(last));
            };
            bytes[at] = (byte) ~bytes[at];
            Files.write(journal, bytes);
            damaged = bytes;
            unseenDamages++;
            return "byte " + at + " of " + bytes.length;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Where the header and each whole frame begin. A frame begins with its length and its number. */
    private static List<Integer> starts(ByteBuffer bytes) {
        List<Integer> starts = new ArrayList<>(List.of(0));
        int at = HEADER_BYTES;
        while (at + FRAME_HEADER_BYTES <= bytes.limit()
                && bytes.getInt(at + Integer.BYTES) == starts.size()
                && bytes.getInt(at) <= bytes.limit() - at - FRAME_HEADER_BYTES) {
            starts.add(at);
            at += FRAME_HEADER_BYTES + bytes.getInt(at);
        }
        return starts;
    }

    /**
     * Returns what is wrong with the member's reaction since the last call. It must log each damage
     * and keep the file, and must find no damage that the run has not caused.
     *
     * @param log of all processes of the member
     */
    List<String> review(List<String> log) {
        List<String> wrong = new ArrayList<>();
        int lines =
                (int) log.stream().filter(line -> line.contains(DAMAGE_LINE)).count();
        if (lines - seenLines != unseenDamages) {
            wrong.add("logged damage " + (lines - seenLines) + " times (expected: " + unseenDamages + ")");
        }
        if (unseenDamages > 0 && !isKept()) {
            wrong.add("has not kept the damaged file as journal.damaged");
        }
        seenLines = lines;
        unseenDamages = 0;
        damaged = new byte[0];
        return wrong;
    }

    private boolean isKept() {
        Path kept = path.resolve("journal.damaged");
        try {
            return Files.exists(kept) && Arrays.equals(Files.readAllBytes(kept), damaged);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
