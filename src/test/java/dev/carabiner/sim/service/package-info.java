/**
 * Simulates the whole lock service: members, scripted clients and applications on the production
 * holders, under the faults of a {@link SimulationProfile}.
 *
 * <p>Entry class: {@link LockSimulation}, one run of one seed. The checks of {@code sim.locks} judge
 * its history.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.sim.service;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
