package dev.carabiner.internal.holder.blocking;

/** Tells the threads of one holder apart, in the text that shows people who holds a lock. */
final class ThreadNames {
    /** The longest text that members accept. */
    private static final int LENGTH_LIMIT = 256;

    private ThreadNames() {}

    /** Returns {@code HOLDER [THREAD]}, in a form that no member refuses, whatever the thread's name. */
    static String after(String holder, Thread thread) {
        String name = thread.getName().isEmpty() ? "#" + thread.threadId() : thread.getName();
        int room = LENGTH_LIMIT - holder.length() - " []".length();
        if (room <= 0) {
            return holder;
        }
        // Pools number their threads at the end. The cut may leave half of a surrogate pair.
        String end = name.substring(Math.max(0, name.length() - room));
        return holder + " [" + end.replaceAll("[\\p{Cc}\\p{Cs}]", "?") + "]";
    }
}
