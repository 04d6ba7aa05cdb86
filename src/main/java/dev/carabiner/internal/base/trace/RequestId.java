package dev.carabiner.internal.base.trace;

/**
 * The id of a request in the logs. The client chooses it, or the member that the request reached
 * creates it.
 *
 * @param text 1 to {@value #MAX} printable ASCII characters
 */
public record RequestId(String text) {
    /** The maximum length. */
    public static final int MAX = 128;

    public RequestId {
        if (!isUsable(text)) {
            throw new IllegalArgumentException("request id: " + text.length() + " characters (expected: 1 to " + MAX
                    + " printable ASCII characters)");
        }
    }

    /** Whether this text is a valid id. */
    public static boolean isUsable(String text) {
        return !text.isEmpty() && text.length() <= MAX && text.chars().allMatch(RequestId::isPrintable);
    }

    /**
     * The id of one request of this connection: this id, then the client's own id for the request.
     * Characters that are not printable are replaced, and the end is cut off at {@link #MAX}.
     */
    public RequestId of(String request) {
        StringBuilder joined = new StringBuilder(text).append('/');
        for (int at = 0; at < request.length(); at++) {
            joined.append(isPrintable(request.charAt(at)) ? request.charAt(at) : '?');
        }
        joined.setLength(Math.min(joined.length(), MAX));
        return new RequestId(joined.toString());
    }

    private static boolean isPrintable(int character) {
        return character >= ' ' && character <= '~';
    }

    /** The text alone, for log lines. */
    @Override
    public String toString() {
        return text;
    }
}
