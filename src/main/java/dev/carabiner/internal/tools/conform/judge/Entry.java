package dev.carabiner.internal.tools.conform.judge;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * One thing that the member saw or did during a task. {@code at} is in milliseconds since the task
 * was handed out. JSON values are those of the JDK: text, numbers, maps and lists.
 */
public sealed interface Entry {
    long at();

    /** A socket to this member opened; the handshake may have had a credential. */
    record Opened(long at, int socket, String member, Optional<String> credential) implements Entry {}

    /** The member refused a handshake. */
    record Rejected(long at, String member) implements Entry {}

    /**
     * The client may send requests over the socket from now on.
     *
     * @param namesOtherMembers whether the member has told it where another member is
     */
    record Welcomed(long at, int socket, boolean namesOtherMembers) implements Entry {}

    /** The credential of the socket ends at {@code until}, and the member has said so. */
    record Limited(long at, int socket, long until) implements Entry {}

    /** A request came. */
    record Asked(long at, int socket, Object id, String op, Map<String, Object> args) implements Entry {}

    /** A message came that is no request. */
    record Malformed(long at, int socket, String reason) implements Entry {}

    /**
     * The member answered.
     *
     * @param error the code; empty if the request succeeded
     * @param result of an error, its {@code message} and its details
     */
    record Answered(long at, int socket, Object id, String error, Map<String, Object> result) implements Entry {}

    /** The member sent an event. */
    record EventSent(long at, int socket, String event, Map<String, Object> content) implements Entry {}

    /** From now on, the member neither reads nor writes on this socket. */
    record Silenced(long at, int socket) implements Entry {}

    /**
     * A socket ended.
     *
     * @param code {@link #NO_CODE} if there was no close frame
     */
    record Closed(long at, int socket, int code, Side by) implements Entry {
        public static final int NO_CODE = 1006;
        public static final int UNAUTHENTICATED = 4401;
        /** The client goes on over another socket. */
        private static final int MOVED = 4000;

        /**
         * Whether the client has closed the socket for good. The member then ends what
         * depends on it.
         */
        public boolean isInOrder() {
            return by == Side.CLIENT && code != NO_CODE && code != MOVED;
        }
    }

    /** The program around the client said something. The token is 0 if it gave none. */
    record Reported(long at, Report what, long token) implements Entry {}

    /** Who ended a socket. */
    enum Side {
        CLIENT,
        MEMBER
    }

    /** What a program can say about its client. */
    enum Report {
        /** It has the lock. */
        HELD,
        /** It says that the lease is lost. */
        LOST,
        /** It is about to release the lock. */
        RELEASED,
        /** It did not get the lock. */
        FAILED;

        /** As the program writes it. */
        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
