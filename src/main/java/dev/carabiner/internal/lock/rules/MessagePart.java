package dev.carabiner.internal.lock.rules;

/**
 * The position of one message in a reclaim or handover that is split into several.
 *
 * @param index the number of the part, from 0
 */
public record MessagePart(int index, int count) {
    public static final MessagePart WHOLE = new MessagePart(0, 1);

    public MessagePart {
        if (index < 0 || index >= count) {
            throw new IllegalArgumentException("part: " + index + " of " + count + " (expected: 0 to count - 1)");
        }
    }
}
