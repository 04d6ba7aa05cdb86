package dev.carabiner.bench;

import dev.carabiner.bench.report.Place;
import java.time.Duration;

/**
 * The time in which one side works.
 *
 * @param number rises from round to round, and decides where the callers are
 */
record TimeSlot(int number, Duration length) {
    /** After so many time slots, the callers have run on each of three members. */
    static final int CIRCUIT = 4;

    Place callers() {
        return number % 2 == 0 ? Place.LEADER : Place.FOLLOWER;
    }

    /** Returns which of so many members has that place. The followers take turns. */
    int member(Place place, int leader, int members) {
        return place == Place.LEADER || members == 1 ? leader : (leader + 1 + number / 2 % (members - 1)) % members;
    }

    /** Returns the same time slot with the callers at that place. */
    TimeSlot at(Place place) {
        return new TimeSlot(2 * number + (place == Place.LEADER ? 0 : 1), length);
    }
}
