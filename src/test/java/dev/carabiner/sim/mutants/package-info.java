/**
 * Breaks the code on purpose, to see whether the simulation notices. A
 * {@link dev.carabiner.sim.mutants.Mutant} is a few edits of the production sources, each of which
 * leaves out one thing that the design requires. It is compiled in memory and loaded in a class
 * loader of its own, so no jar ever contains it and the code needs no switches.
 * {@link dev.carabiner.sim.mutants.MutantsTest} runs simulations on each mutant until one of them
 * finds a violation. Some coincidences are rare there. Their mutants also name the unit test that
 * fails with them, and {@code -Pslow} runs it on them. A mutant that survives shows a gap in the
 * checks, or a requirement of the design that is not needed.
 */
@NullMarked
package dev.carabiner.sim.mutants;

import org.jspecify.annotations.NullMarked;
