package dev.carabiner.internal.base.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.logging.Level;
import org.jspecify.annotations.Nullable;

/** Gives the lines on standard error their syslog priority, if systemd's journal reads them. */
public final class SystemdJournal {
    private static final boolean READS_ERRORS = isStream(System.getenv("JOURNAL_STREAM"), Path.of("/proc/self/fd/2"));

    private SystemdJournal() {}

    public static String withPriority(Level level, String lines) {
        return READS_ERRORS ? lines.replaceAll("(?md)^", "<" + priorityOf(level) + ">") : lines;
    }

    /** Child processes inherit the variable, even if their output is redirected. */
    private static boolean isStream(@Nullable String deviceAndInode, Path file) {
        try {
            return deviceAndInode != null
                    && deviceAndInode.equals(
                            Files.getAttribute(file, "unix:dev") + ":" + Files.getAttribute(file, "unix:ino"));
        } catch (IOException | UnsupportedOperationException noSystemd) {
            return false;
        }
    }

    private static int priorityOf(Level level) {
        if (level.intValue() >= Level.WARNING.intValue()) {
            return level.intValue() >= Level.SEVERE.intValue() ? 3 : 4;
        }
        return level.intValue() >= Level.INFO.intValue() ? 6 : 7;
    }
}
