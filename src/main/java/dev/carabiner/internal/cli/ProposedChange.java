package dev.carabiner.internal.cli;

import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.RingMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A change of a ring, for a dry run with {@link WhatIf}. */
sealed interface ProposedChange {
    /**
     * Returns the ring after the change.
     *
     * @throws IllegalArgumentException if the change is impossible, or a bound of the ring would
     *     be exceeded
     */
    HashRing applyTo(HashRing ring);

    /** Adds a member, or gives the member of this name another weight or zone. */
    record Add(RingMember member) implements ProposedChange {
        @Override
        public HashRing applyTo(HashRing ring) {
            return ring.with(member);
        }
    }

    /** Removes a member. */
    record Remove(String name) implements ProposedChange {
        @Override
        public HashRing applyTo(HashRing ring) {
            if (ring.members().stream().noneMatch(member -> member.name().equals(name))) {
                throw new IllegalArgumentException("remove: " + name + " (expected: a member of the ring)");
            }
            return ring.without(name);
        }
    }

    /**
     * Parses {@code add:NAME[:WEIGHT[:ZONE]],remove:NAME}, with any number of changes. Names may
     * contain colons, as in {@code host:5801}. The weight is the first number of at most
     * {@link RingMember#MAX_WEIGHT} between colons, outside of brackets. The text after it is the
     * zone.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    static List<ProposedChange> parse(String text) {
        List<ProposedChange> changes = new ArrayList<>();
        for (String change : text.split(",", -1)) {
            if (change.startsWith("add:")) {
                changes.add(new Add(member(change.substring("add:".length()))));
            } else if (change.startsWith("remove:")) {
                changes.add(new Remove(change.substring("remove:".length())));
            } else {
                throw new IllegalArgumentException(
                        "change: " + change + " (expected: add:NAME[:WEIGHT[:ZONE]] or remove:NAME)");
            }
        }
        return changes;
    }

    private static RingMember member(String text) {
        int colon = afterName(text);
        while (colon >= 0) {
            int end = text.indexOf(':', colon + 1);
            Optional<Double> weight = weight(text.substring(colon + 1, end < 0 ? text.length() : end));
            if (weight.isPresent()) {
                Optional<String> zone = end < 0 ? Optional.empty() : Optional.of(text.substring(end + 1));
                return new RingMember(text.substring(0, colon), weight.get(), zone);
            }
            colon = end;
        }
        return RingMember.of(text);
    }

    /** The first colon that may end the name. The colons of an address in brackets do not. */
    private static int afterName(String text) {
        return text.startsWith("[") ? text.indexOf(':', Math.max(0, text.indexOf(']'))) : text.indexOf(':');
    }

    private static Optional<Double> weight(String text) {
        if (!text.matches("[-+]?([0-9]+\\.?[0-9]*|\\.[0-9]+)")) {
            return Optional.empty();
        }
        double number = Double.parseDouble(text);
        return number > RingMember.MAX_WEIGHT ? Optional.empty() : Optional.of(number); // A port is no weight.
    }
}
