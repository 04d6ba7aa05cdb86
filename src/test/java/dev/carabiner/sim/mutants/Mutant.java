package dev.carabiner.sim.mutants;

import java.util.List;
import java.util.Optional;

/**
 * One way to break the code.
 *
 * @param leavesOut what the design requires and this mutant does not do
 * @param test the unit test that shows it, for a coincidence that simulations meet rarely
 */
record Mutant(String name, String leavesOut, Optional<UnitTest> test, List<Edit> edits) {
    Mutant {
        edits = List.copyOf(edits);
    }

    static Mutant of(String name, String leavesOut, Edit... edits) {
        return new Mutant(name, leavesOut, Optional.empty(), List.of(edits));
    }

    static Mutant of(String name, String leavesOut, UnitTest test, Edit... edits) {
        return new Mutant(name, leavesOut, Optional.of(test), List.of(edits));
    }

    /**
     * One change of one source file.
     *
     * @param type the simple name of the class
     * @param find text that must occur exactly once; white space does not matter
     */
    record Edit(String type, String find, String replacement) {}

    static Edit edit(String type, String find, String replacement) {
        return new Edit(type, find, replacement);
    }

    /**
     * A unit test that passes on the code and fails on the mutant.
     *
     * @param type the simple name of the class
     */
    record UnitTest(String type, String method) {
        @Override
        public String toString() {
            return type + "#" + method;
        }
    }

    /** @param test such as {@code OwnershipTest#name} */
    static UnitTest failing(String test) {
        int hash = test.indexOf('#');
        return new UnitTest(test.substring(0, hash), test.substring(hash + 1));
    }
}
