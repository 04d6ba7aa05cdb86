package dev.carabiner.sim.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.storage.JournalContent;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.sim.consensus.GroupSimulation.Setup;
import dev.carabiner.sim.consensus.PowerHosts.Incarnation;
import dev.carabiner.sim.service.Hushed;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A majority of the directories is restored from a backup, while all members take tokens. */
@ExtendWith(Hushed.class)
final class RestoreTest {
    private static final VoterPlan THREE = new VoterPlan(3);

    /** A cluster, and the backup that was made right after its start. */
    private record Story(ScriptedHosts cluster, TokenTakers takers, Backup backup) {
        static Story of(int members, VoterPlan plan) {
            ScriptedHosts cluster = new ScriptedHosts(members, plan);
            TokenTakers takers = cluster.hosts.takeTokens();
            cluster.serve();
            Backup backup = Backup.of(cluster.hosts);
            cluster.serve();
            return new Story(cluster, takers, backup);
        }

        /** Ends the generation, and serves in the next. */
        void rotate() {
            Incarnation leader = cluster.leader();
            List<String> voters = leader.consensus().generation().orElseThrow().voters();
            leader.context.run(() -> {
                var _ = leader.consensus().seal(voters, leader.voter);
            });
            serve();
        }

        /** Kills all members, and runs these until {@code sealed} of them have applied the seal of a timeline. */
        void resumeUntil(int sealed, int... numbers) {
            long before = cluster.hosts.history().newest().number();
            cluster.hosts.all().forEach(cluster.hosts::kill);
            cluster.start(numbers);
            cluster.scheduler.runUntil(
                    "the timeline",
                    Duration.ofSeconds(30),
                    () -> cluster.hosts.running().stream()
                                    .flatMap(one -> one.consensus().generation().stream())
                                    .filter(present -> present.number() > before)
                                    .count()
                            >= sealed);
        }

        /** Kills all members, and serves with the old copies of these. */
        void restore(int... numbers) {
            cluster.hosts.all().forEach(cluster.hosts::kill);
            backup.restore(cluster.at(numbers));
            cluster.start(numbers);
            serve();
        }

        void serve() {
            long before = takers.highest();
            cluster.serve();
            assertThat(takers.highest()).isGreaterThan(before);
        }

        /** Starts all members, and asserts that exactly these report a fork and keep their state. */
        void assertLosers(int... numbers) {
            List<Generation> lost = cluster.at(numbers).stream()
                    .map(host -> host.journal().generation().orElseThrow())
                    .toList();
            cluster.hosts.all().forEach(cluster.hosts::start);
            serve();

            assertThat(cluster.hosts.history().lostToForks()).hasSize(numbers.length);
            assertThat(cluster.at(numbers))
                    .map(host ->
                            host.disk.readSynced(JournalFile.SUPERSEDED_NAME).orElseThrow())
                    .map(file -> JournalContent.read(file).generation().orElseThrow())
                    .isEqualTo(lost);
            cluster.hosts.history().converges();
            rotate();
        }
    }

    @Test
    void history_inALaterGeneration_givesWayToTheRestoredOne() {
        Story story = Story.of(3, THREE);
        int leader = story.cluster.leader().host.number;
        story.cluster.stop(leader);
        story.cluster.start(leader);
        story.serve();
        story.restore(0, 1);
        story.assertLosers(2);
    }

    @Test
    void history_inTheGenerationOfTheBackup_givesWay() {
        Story story = Story.of(3, THREE);
        story.restore(0, 1);
        story.assertLosers(2);
    }

    @Test
    void backup_thatEndsWithTheSealOfATimeline_getsANewFloor() {
        Story story = Story.of(3, THREE);
        story.resumeUntil(1, 0, 1, 2);
        story = new Story(story.cluster, story.takers, Backup.of(story.cluster.hosts));
        story.serve();
        story.serve();
        story.restore(0, 1, 2);
    }

    @Test
    void timeline_whoseFirstElectionTakesLong_isNotBegunAgain() {
        Story story = Story.of(3, THREE);
        story.resumeUntil(2, 0, 1);
        Generation begun = story.cluster.hosts.history().newest();
        story.cluster.hosts.partition(story.cluster.at(0));
        story.cluster.runFor(12);
        story.cluster.hosts.partition(List.of());
        story.serve();

        assertThat(story.cluster.hosts.history().newest()).isEqualTo(begun);
    }

    @Test
    void history_ofAsManyGenerationsAsTheRestoredOne_givesWay() {
        Story story = Story.of(3, THREE);
        story.rotate();
        story.rotate();
        story.restore(0, 1);
        story.rotate();
        story.assertLosers(2);
    }

    @Test
    void member_thatReturnsManyOutagesLater_andIsNoVoterAnyMore_reportsTheFork() {
        Story story = Story.of(4, THREE);
        story.cluster.kill(3);
        story.cluster.runFor(5);
        story = new Story(story.cluster, story.takers, Backup.of(story.cluster.hosts));
        story.rotate();
        story.restore(0, 1);
        for (int outage = 0; outage < 3; outage++) {
            story.cluster.kill(0, 1, 3);
            story.cluster.start(0, 1, 3);
            story.serve();
            story.rotate();
        }
        assertThat(story.cluster.hosts.history().newest().voters()).doesNotContain(story.cluster.voter(2));
        story.assertLosers(2);
    }

    @Test
    void restoredHistory_givesWayToOneThatResumedLater() {
        Story story = Story.of(5, THREE);
        int[] old = numbers(story.cluster, true);
        int[] spares = numbers(story.cluster, false);
        story.cluster.drain(old[0]);
        story.cluster.drain(old[1]);
        story.serve();
        story.restore(old[0], old[1]);
        story.cluster.kill(old);
        story.cluster.start(spares[0], spares[1], old[2]);
        story.cluster.runFor(2);
        story.serve();
        story.assertLosers(old[0], old[1]);
    }

    private static int[] numbers(ScriptedHosts cluster, boolean seated) {
        return cluster.hosts.all().stream()
                .filter(host -> host.journal().hasSeat() == seated)
                .mapToInt(host -> host.number)
                .toArray();
    }

    @Test
    void laggingVoter_thatLeadsTwoOldCopies_raisesTheTokens() {
        Story story = Story.of(3, THREE);
        int lagging = (story.cluster.leader().host.number + 1) % 3;
        int[] others = {(lagging + 1) % 3, (lagging + 2) % 3};
        story.cluster.hosts.partition(story.cluster.at(lagging));
        story.cluster.runFor(3);
        story.backup.restore(story.cluster.at(others));
        story.cluster.runFor(2);
        story.cluster.hosts.partition(List.of());
        story.cluster.start(others);
        story.serve();
    }

    @Test
    void laggingVoter_thatLeadsOneOldCopyAfterALongWait_raisesTheTokens() {
        Story story = Story.of(3, THREE);
        int lagging = (story.cluster.leader().host.number + 1) % 3;
        story.cluster.hosts.partition(story.cluster.at(lagging));
        story.cluster.runFor(3);
        story.backup.restore(story.cluster.at((lagging + 1) % 3, (lagging + 2) % 3));
        story.cluster.start((lagging + 1) % 3);
        story.cluster.runFor(12);
        story.cluster.hosts.partition(List.of());
        story.serve();
    }

    @Test
    void parkedVoter_thatResumesAfterTheOldCopiesHaveServed_raisesTheTokens() {
        Story story = Story.of(4, THREE);
        int[] old = numbers(story.cluster, true);
        int spare = numbers(story.cluster, false)[0];
        List.of(spare, old[0], old[1]).forEach(story.cluster::stop);
        story.cluster.hosts.partition(story.cluster.at(old[2], spare));
        story.backup.restore(story.cluster.at(old[0], old[1]));
        story.cluster.start(old[0], old[1]);
        story.cluster.runFor(14);
        story.cluster.kill(old[0], old[1]);
        story.cluster.runFor(2);
        story.cluster.start(spare);
        story.serve();
    }

    @Test
    void oldCopy_ofASingleVoter_doesNotWinOverTheGroupThatHasGrown() {
        ScriptedHosts cluster = new ScriptedHosts(3, new VoterPlan(1));
        Setup alone = cluster.hosts.setup;
        Setup grown = new Setup(3, 3, THREE);
        Backup backup = Backup.of(cluster.hosts);
        cluster.kill(0, 1, 2);
        cluster.hosts.setup = grown;
        cluster.start(0, 1, 2);
        cluster.runFor(5);
        cluster.serve();

        cluster.hosts.partition(cluster.at(0));
        backup.restore(cluster.at(0));
        cluster.hosts.setup = alone;
        cluster.start(0);
        cluster.serve();
        cluster.kill(0);
        cluster.hosts.setup = grown;
        cluster.start(0);
        cluster.hosts.partition(List.of());
        cluster.serve();

        assertThat(cluster.hosts.history().lostToForks()).containsOnlyKeys(cluster.voter(0));
    }

    @Test
    void formerLeader_withEntriesThatWereNeverCommitted_reportsNoFork() {
        Story story = Story.of(3, THREE);
        int leader = story.cluster.leader().host.number;
        int[] others = {(leader + 1) % 3, (leader + 2) % 3};
        story.cluster.hosts.partition(story.cluster.at(leader));
        story.cluster.kill(others);
        story.cluster.runFor(2);
        story.cluster.kill(leader);
        assertThat(story.cluster.at(leader).get(0).journal().entries())
                .isGreaterThan(story.cluster.at(others).get(0).journal().entries());
        story.cluster.hosts.partition(List.of());
        story.cluster.start(others);
        story.serve();
        story.assertLosers();
    }
}
