package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;

import java.util.List;

/** Mutants of partitions and entities. */
final class SpreadMutants {
    private static final Mutant.UnitTest SIMULATION =
            Mutant.failing("SpreadSimulationTest#seeds_thatCatchTheMutants_areClean");

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "a newcomer ignores partitions of another count",
                    "Two counts never run at once.",
                    SIMULATION,
                    edit("Participation", "!admitted && partition.group()", "false && partition.group()")),
            Mutant.of(
                    "a partition starts under an unconfirmed place",
                    "Who takes a partition confirms its place afterwards.",
                    Mutant.failing("ParticipationTest#partition_takenUnderAPlaceThatHasEnded_isReleasedAndNeverStarts"),
                    edit("Participation", "onHolderContext(own.renew())", "Future.succeededFuture()")),
            Mutant.of(
                    "a partition that did not stop is released",
                    "No lease is released under work that may run.",
                    Mutant.failing("HeldPartitionsTest#partition_thatDoesNotStop_isLeftToExpire"),
                    edit("HeldPartitions", "lease.abandon();", "lease.close();")),
            Mutant.of(
                    "the youngest participants get the remainder",
                    "A change moves the fewest partitions.",
                    SIMULATION,
                    edit(
                            "PartitionShare",
                            "rank < count % participants",
                            "participants - 1 - rank < count % participants")),
            Mutant.of(
                    "an entity answers without its lease",
                    "The lease is checked before a reply leaves.",
                    SIMULATION,
                    edit("HostedPartition", "instances.values().forEach(EntityInstance::leaseLost);", "")),
            Mutant.of(
                    "a partition moves before its instances are closed",
                    "A key has one instance at a time.",
                    SIMULATION,
                    edit(
                            "HostedPartition",
                            "if (!instances.isEmpty()) {",
                            "if (!instances.isEmpty() && admission == null) {")),
            Mutant.of(
                    "a partition that stops never opens again",
                    "Entities that call each other do not block a move.",
                    SIMULATION,
                    edit("Admission", "step.waitedNanos(nowNanos) >= BLOCKED_NANOS", "false")),
            Mutant.of(
                    "a stopping partition opens for any step",
                    "A move goes one way.",
                    SIMULATION,
                    edit(
                            "Admission",
                            "OVERDUE_NANOS = Duration.ofSeconds(5)",
                            "OVERDUE_NANOS = Duration.ofMillis(250)")),
            Mutant.of(
                    "a hung step keeps the other keys out",
                    "The other keys of its partition are served.",
                    SIMULATION,
                    edit("Admission", "|| overrunNanos(step, closesAdvance, nowNanos) >= 0", "")),
            Mutant.of(
                    "a step that waits lends no room",
                    "Calls between entities go on at maxInstances.",
                    SIMULATION,
                    edit("InstanceLimit", "waitingSteps++;", "")),
            Mutant.of(
                    "a call of a step passes the messages of its verticle",
                    "The messages of a context and key keep their order.",
                    SIMULATION,
                    edit(
                            "EntitySender",
                            "queue.waiting.headMap(last.number, true)",
                            "queue.waiting.subMap(last.number, true, last.number, true)")),
            Mutant.of(
                    "a participant whose starts fail never rests",
                    "A healthy participant runs all partitions.",
                    SIMULATION,
                    edit("PartitionShare", "participants > 1 && isResting(nowNanos)", "false")),
            Mutant.of(
                    "a process in a crash loop counts at once",
                    "A healthy participant runs all partitions.",
                    SIMULATION,
                    edit("Probation", "active |= inARow && remembers(nowNanos);", "")),
            Mutant.of(
                    "a newcomer races the older participants",
                    "A process in a crash loop does not pass partitions on to itself.",
                    Mutant.failing("PartitionShareTest#newcomer_leavesEachFreePartitionToTheOlderOnesForAMoment"),
                    edit("PartitionShare", "return isNew && rank > 0 &&", "return false &&")),
            Mutant.of(
                    "a message that was overtaken is sent again",
                    "The messages of a sender and key keep their order.",
                    SIMULATION,
                    edit("EntitySender", "call.number > queue.delivered", "true")));

    private SpreadMutants() {}
}
