package dev.carabiner.internal.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.ports.RaftStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class VoterOperationsTest {
    @Test
    void names_ofVotersThatAreNotInTheRing_comeFromTheStatus() {
        List<String> ids = List.of("id-b", "id-c", "id-a");
        RaftStatus.Group group = new RaftStatus.Group(
                "g",
                1,
                Instant.EPOCH,
                ids,
                ids,
                List.of(),
                List.of("shop-1", "shop-2", "shop-0"),
                List.of(),
                List.of(),
                Map.of(),
                Optional.of("id-a"));
        RaftStatus status =
                new RaftStatus(RaftStatus.State.WHOLE, 3, 3, 1, "", Optional.of(group), List.of(), Optional.empty());

        assertThat(ids.stream().map(VoterOperations.names(status, Optional.empty())))
                .containsExactly("shop-1", "shop-2", "shop-0");
    }
}
