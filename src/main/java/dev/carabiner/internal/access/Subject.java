package dev.carabiner.internal.access;

import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseRequest;
import java.nio.charset.StandardCharsets;

/** The identity of a caller, as text. Leases are bound to it. */
public final class Subject {
    /** The subject of every caller where authentication is off. */
    public static final String ANYBODY = "";
    /**
     * The subject of requests over the cluster's event bus, which does not show which
     * member sent one.
     */
    public static final String CLUSTER = "cluster";

    private static final String MEMBER = "member:";

    private Subject() {}

    /** The subject for what a member does on behalf of the application in its own process. */
    public static String ofMember(String name) {
        String subject = MEMBER + name;
        return subject.getBytes(StandardCharsets.UTF_8).length <= LeaseRequest.MAX_SUBJECT_BYTES
                ? subject
                : asStored(subject.substring(0, LeaseRequest.MAX_SUBJECT_BYTES / 4));
    }

    /** Turns half a surrogate pair, left by the cut, into "?", as a register would store it. */
    private static String asStored(String subject) {
        return new String(subject.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    /**
     * Returns the subject if a caller outside the cluster may have it.
     *
     * @throws IllegalArgumentException saying what was expected
     */
    static String requireOutside(String subject) {
        int bytes = subject.getBytes(StandardCharsets.UTF_8).length;
        if (bytes < 1 || bytes > LeaseRequest.MAX_SUBJECT_BYTES) {
            throw new IllegalArgumentException(
                    "subject: " + bytes + " bytes (expected: 1 to " + LeaseRequest.MAX_SUBJECT_BYTES + ")");
        }
        if (!subject.codePoints().allMatch(LeaseId::isPrintable)) {
            throw new IllegalArgumentException("subject: a non-printable character (expected: printable only)");
        }
        if (subject.equals(CLUSTER) || subject.startsWith(MEMBER)) {
            throw new IllegalArgumentException("subject: " + CLUSTER + " or one that begins with " + MEMBER
                    + " (expected: another subject; these are reserved for callers inside the cluster)");
        }
        return subject;
    }
}
