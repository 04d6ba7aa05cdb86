package dev.carabiner.bench;

import java.time.Duration;

/**
 * How long to measure.
 *
 * @param count the number of rounds that count, at least 1
 * @param each how long one side works in a round
 */
record Rounds(int count, Duration each) {
    /** After that time, the compilers have little left to do, unless the machine is slow. */
    private static final Duration WARM_UP_LIMIT = Duration.ofSeconds(50);

    private static final int WARM_UP_FACTOR = 4;
    private static final Duration QUICK_LIMIT = Duration.ofSeconds(1);
    private static final int QUICK_DIVISOR = 100;

    /** Returns how long new processes work before their first round: less if the rounds are short. */
    Duration warmUp() {
        Duration part = each.multipliedBy(count).multipliedBy(WARM_UP_FACTOR);
        return part.compareTo(WARM_UP_LIMIT) < 0 ? part : WARM_UP_LIMIT;
    }

    /** Returns how much longer a side may work before its first round, while its compilers are busy. */
    Duration compilerTimeout() {
        return isQuick() ? Duration.ZERO : warmUp().multipliedBy(WARM_UP_FACTOR);
    }

    /** Whether the rounds are so short that the user wants only a quick look. */
    boolean isQuick() {
        return each.compareTo(QUICK_LIMIT) < 0;
    }

    /** Returns the size of a large load: a hundredth of it for a quick look. */
    int sized(int whole) {
        return isQuick() ? whole / QUICK_DIVISOR : whole;
    }
}
