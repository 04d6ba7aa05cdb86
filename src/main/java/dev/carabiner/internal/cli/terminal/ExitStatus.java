package dev.carabiner.internal.cli.terminal;

/** The exit statuses of the process; from 64 on as in {@code sysexits.h}. */
public final class ExitStatus {
    /**
     * Done, or stopped in order. An orderly stop after a signal is no failure, so the status is not
     * 128 plus the number of the signal.
     */
    public static final int OK = 0;

    /**
     * The member could not start or could not go on, or the demonstration did not show what
     * it should.
     */
    public static final int FAILED = 1;

    /** A command, flag or setting that cannot be used. */
    public static final int USAGE = 64;

    /** No member can be reached, or the members cannot agree now. */
    public static final int UNREACHABLE = 69;

    /** A bug, or a message for an entity whose outcome is unknown. */
    public static final int SOFTWARE = 70;

    /** The results could not be written to standard output. */
    public static final int OUTPUT = 74;

    /** The lock was lost while a command ran under it. */
    public static final int LOST = 75;

    /** The credentials are missing or wrong, or do not allow the operation. */
    public static final int DENIED = 77;

    /**
     * The command under a lock could not be started, or {@code lock} itself. The status of a shell
     * for this case, because {@link #FAILED} would say that another client holds the lock.
     */
    public static final int NOT_STARTED = 127;

    private ExitStatus() {}
}
