package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/**
 * Mutants of what a member does beside its locks. The simulations of locks run none of that, so
 * each mutant names a unit test.
 */
final class MemberMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "a keyed message misses the change that takes its target",
                    "A lane is told of each change of the ring that comes after its look at the ring.",
                    failing("OrderedSenderTest#submit_whileItsTargetLeavesTheRing_isGivenUpAsUnknown"),
                    edit(
                            "OrderedSender",
                            "count(1); KeyedRoutes routes = ports.routes().get();",
                            "KeyedRoutes routes = ports.routes().get(); count(1);")),
            Mutant.of(
                    "a stop that overtakes its start is the last",
                    "Work that began during a stop is stopped too.",
                    failing("ShardLoopTest#loss_whileStarting_withAStartThatEndsBeforeTheStop_stopsAgain"),
                    edit("LeasedRun", "boolean overtaking = starting;", "boolean overtaking = false;")),
            Mutant.of(
                    "more virtual nodes than a ring takes",
                    "A member refuses at its start what it could not use later.",
                    failing("settings.ConfigurationPageTest#guidesAndExampleFile_sayTheBoundsOfNumbers"),
                    edit("ParsedOptions", "1, HashRing.MAX_VIRTUAL_NODES", "1, 10_000")));

    private MemberMutants() {}
}
