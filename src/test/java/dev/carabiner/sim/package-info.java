/**
 * Simulates a cluster in one thread: the production classes run on simulated clocks, timers,
 * registers and networks, all driven by one seed. The same seed gives the same run to the last
 * event; {@link dev.carabiner.sim.SimScheduler#traceHash} proves it.
 *
 * <p>Entry class: {@link dev.carabiner.sim.SimScheduler}. A
 * {@link dev.carabiner.sim.SimContext} is one life of a member: its event loop, its timers and
 * its clocks. {@link dev.carabiner.sim.SimNetwork} decides which members reach each other, and
 * {@link dev.carabiner.sim.SimMesh} connects them. Members share
 * {@link dev.carabiner.sim.SimRegister}, {@link dev.carabiner.sim.SimBus},
 * {@link dev.carabiner.sim.SimHints} and {@link dev.carabiner.sim.SimEngine}, each with its
 * own faults. {@link dev.carabiner.sim.SimDirectories} gives each host a
 * {@link dev.carabiner.sim.SimDisk}, from which its next member starts. In a
 * {@link dev.carabiner.sim.SimGroup}, the members keep the registers by the real consensus.
 *
 * <p>The simulations of the lock service are in {@code service}, and those of the consensus alone in
 * {@code consensus}.
 */
@NullMarked
package dev.carabiner.sim;

import org.jspecify.annotations.NullMarked;
