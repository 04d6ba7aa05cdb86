package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants of how the token floor binds shards that are created after it. */
final class FloorMutants {
    private static final String REGISTER = "VersionedRegister";
    private static final String TEST = "VersionedRegisterTest#";

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "floor: the creator of a shard does not read it",
                    "A shard that is created after a raise grants only above the floor.",
                    failing(TEST + "grant_byTheCreatorOfAShardBelowTheFloor_failsAndRaisesTheShard"),
                    edit(REGISTER, "next, value != null);", "next, true);")),
            Mutant.of(
                    "floor: only the creator of a shard reads it",
                    "The creator may die before it has raised the shard.",
                    failing(TEST + "claim_ofAShardThatAnotherMemberCreatedBelowTheFloor_failsAndRaisesTheShard"),
                    edit(REGISTER, "applied.value().orElse(null), false)", "applied.value().orElse(null), true)"),
                    edit(REGISTER, "copy.value().orElse(null), false)", "copy.value().orElse(null), true)")),
            Mutant.of(
                    "floor: the next group forgets it",
                    "A floor that no shard has reached yet binds the next group too.",
                    failing(TEST + "floorAbove_ofAGroupWithoutShards_isAboveItsFloor"),
                    edit("ShardTokens", "Stream.concat(last, floor)", "last")));

    private FloorMutants() {}
}
