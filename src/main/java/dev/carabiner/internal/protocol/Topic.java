package dev.carabiner.internal.protocol;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.values.LockName;

/** A topic that a socket can watch. */
public sealed interface Topic {
    /** The form on the wire, such as {@code lock:orders/42}. */
    String label();

    /** Members that join, leave or change their state. */
    record Members() implements Topic {
        @Override
        public String label() {
            return "members";
        }
    }

    /** New versions of the ring. */
    record Ring() implements Topic {
        @Override
        public String label() {
            return "ring";
        }
    }

    /** One lock. */
    record Lock(LockName name) implements Topic {
        private static final String PREFIX = "lock:";

        @Override
        public String label() {
            return PREFIX + name;
        }
    }

    /** All locks whose names begin with the prefix, which may be empty. */
    record Locks(String prefix) implements Topic {
        private static final String PREFIX = "locks:";

        @Override
        public String label() {
            return PREFIX + prefix;
        }
    }

    /**
     * Parses the form on the wire strictly.
     *
     * @throws OperationFailure {@code bad_request}
     */
    static Topic parse(String text) {
        if (text.equals("members")) {
            return new Members();
        }
        if (text.equals("ring")) {
            return new Ring();
        }
        if (text.startsWith(Lock.PREFIX)) {
            return new Lock(Arguments.checked("lock", LockName::new, text.substring(Lock.PREFIX.length())));
        }
        if (text.startsWith(Locks.PREFIX) && text.length() <= Locks.PREFIX.length() + LockName.MAX_BYTES) {
            return new Locks(text.substring(Locks.PREFIX.length()));
        }
        throw BadRequests.of("topics", text, "members | ring | lock:NAME | locks:PREFIX");
    }
}
