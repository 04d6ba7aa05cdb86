package dev.carabiner.internal.cli.terminal;

import java.io.FileDescriptor;
import java.lang.reflect.Method;

/**
 * Asks the system whether anything still reads the standard output of this process. The platform
 * has no public way to learn this without a write, so this class calls the {@code poll} of the
 * JDK's own channels by reflection. Where that is missing or closed, the result is "not gone", and
 * the next write tells.
 */
final class OutputPoll {
    /** Of {@code poll.h}: the reader has closed the pipe, or the other end of the socket. */
    private static final int ERROR_OR_HANG_UP = 0x08 | 0x10;

    private static final System.Logger LOG = System.getLogger(OutputPoll.class.getName());

    private OutputPoll() {}

    static boolean isReaderGone() {
        try {
            Method poll = Class.forName("sun.nio.ch.Net")
                    .getDeclaredMethod("poll", FileDescriptor.class, int.class, long.class);
            poll.setAccessible(true);
            return ((int) poll.invoke(null, FileDescriptor.out, 0, 0L) & ERROR_OR_HANG_UP) != 0;
        } catch (ReflectiveOperationException | RuntimeException unknownHere) {
            LOG.log(System.Logger.Level.DEBUG, "standard output cannot be polled", unknownHere);
            return false;
        }
    }
}
