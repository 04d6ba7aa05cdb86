package dev.carabiner.internal.lock.rules;

/**
 * The caller that wants to see or change a lease or a wait. Only the subject that the lease or wait
 * belongs to, or an admin, may do so.
 *
 * @param subject empty if callers are not authenticated: then all of them are the same
 * @param admin whether this principal may act for every subject
 */
public record Principal(String subject, boolean admin) {
    /** Every caller, where callers are not authenticated. */
    public static final Principal ANYBODY = new Principal("", false);

    /** Whether this principal may see and change what belongs to that subject. */
    public boolean mayActFor(String other) {
        return admin || subject.equals(other);
    }
}
