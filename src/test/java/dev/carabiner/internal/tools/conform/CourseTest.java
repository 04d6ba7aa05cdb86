package dev.carabiner.internal.tools.conform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.tools.conform.RuleVerdict.Breach;
import dev.carabiner.internal.tools.conform.judge.Finding;
import dev.carabiner.internal.tools.conform.judge.Rule;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CourseTest {
    private static final Finding KEPT = new Finding(Rule.C1, Optional.empty());
    private static final Finding BROKEN = new Finding(Rule.L1, Optional.of("seen (expected: another)"));

    private final List<Scenario> scenarios =
            Scenario.names().stream().limit(2).map(Scenario::named).toList();
    private final Course course = new Course(scenarios);

    private RuleVerdict verdict(Rule rule) {
        return course.verdicts().stream()
                .filter(one -> one.rule() == rule)
                .findFirst()
                .orElseThrow();
    }

    private String word(Rule rule) {
        return verdict(rule).word();
    }

    @Test
    void breach_countsOnlyIfItIsRepeated() {
        course.take(List.of(KEPT, BROKEN), false);
        assertThat(course.current()).contains(scenarios.get(0));
        course.take(List.of(KEPT, BROKEN), false);

        assertThat(word(Rule.L1)).isEqualTo("broken");
        assertThat(word(Rule.C1)).isEqualTo("kept");
        assertThat(word(Rule.H5)).isEqualTo("not seen");
    }

    @Test
    void breach_thatIsNotRepeated_doesNotCount() {
        course.take(List.of(KEPT, BROKEN), false);
        course.take(List.of(KEPT), false);

        assertThat(course.current()).contains(scenarios.get(1));
        assertThat(course.verdicts()).noneMatch(RuleVerdict::isBroken);
    }

    @Test
    void breach_ofARuleThatIsKnownToBeBroken_countsAtOnce() {
        course.take(List.of(BROKEN), false);
        course.take(List.of(BROKEN), false);
        course.take(List.of(BROKEN), false);

        assertThat(course.current()).isEmpty();
        assertThat(verdict(Rule.L1).breaches()).hasSize(2);
    }

    @Test
    void breach_inAScenarioThatOnlyWarns_changesNoVerdict() {
        Course warning = new Course(List.of(Scenario.named("slow-member")));
        warning.take(List.of(KEPT, BROKEN), false);
        assertThat(warning.warnings()).isEmpty();
        warning.take(List.of(KEPT, BROKEN), false);

        assertThat(warning.warnings()).extracting(Breach::scenario).containsExactly("slow-member");
        assertThat(warning.verdicts()).extracting(RuleVerdict::word).containsOnly("not seen");
    }

    @Test
    void breach_ofARuleThatOnlyWarns_addsNoVerdict() {
        Finding strayed = new Finding(Rule.R6, Optional.of("seen (expected: another)"));
        Course warning = new Course(List.of(Scenario.named("other-cluster")));
        warning.take(List.of(strayed), false);
        warning.take(List.of(strayed), false);

        assertThat(warning.warnings()).extracting(Breach::scenario).containsExactly("other-cluster");
        assertThat(warning.verdicts()).extracting(RuleVerdict::rule).doesNotContain(Rule.R6);
    }

    @Test
    void client_thatHangsInTheFirstScenarioThatOnlyWarns_hasHadAllOthers() {
        Course whole = new Course(Scenario.names().stream().map(Scenario::named).toList());
        while (!whole.current().orElseThrow().onlyWarns()) {
            assertThat(whole.hasOnlyWarningsLeft()).isFalse();
            whole.take(List.of(), false);
        }
        assertThat(whole.hasOnlyWarningsLeft()).isTrue();
        whole.abandon("it hangs");

        assertThat(whole.current()).isEmpty();
        assertThat(whole.warnings()).containsExactly(new Breach("slow-member", "it hangs"));
        assertThat(whole.verdicts()).noneMatch(RuleVerdict::isBroken);
    }

    @Test
    void breach_duringAPauseOfTheKit_doesNotCount() {
        course.take(List.of(BROKEN), true);
        course.take(List.of(BROKEN), true);
        assertThat(course.current()).contains(scenarios.get(0));
        course.take(List.of(BROKEN), true);

        assertThat(course.current()).contains(scenarios.get(1));
        assertThat(course.omitted()).containsExactly(scenarios.get(0).name());
        assertThat(word(Rule.L1)).isEqualTo("not seen");
    }
}
