package dev.carabiner.spring;

import static dev.carabiner.BlockingCall.assertFails;
import static java.lang.annotation.RetentionPolicy.RUNTIME;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.BlockingCall;
import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.annotation.AliasFor;

/** Methods with more than one annotation. */
@SuppressWarnings("try") // Some locks are only held, and never referenced.
@Tag("core")
@ExtendWith(SharedMembers.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SeveralLocksIT {
    private final AnnotationConfigApplicationContext context;
    private final Transfers transfers;
    private final BlockingLocks locks;

    SeveralLocksIT(ThreeMembers members) {
        context = Contexts.start(members, Transfers.class);
        transfers = context.getBean(Transfers.class);
        locks = context.getBean(BlockingLocks.class);
    }

    @Retention(RUNTIME)
    @WithLock(value = "several/#{#from}", waitFor = "1m")
    @interface LocksSource {}

    @Retention(RUNTIME)
    @WithLock(value = "several/#{#to}", waitFor = "1m")
    @interface LocksTarget {}

    @Retention(RUNTIME)
    @Repeatable(LocksEach.class)
    @WithLock(value = "", waitFor = "0s")
    @interface LocksOne {
        @AliasFor(annotation = WithLock.class)
        String value();
    }

    @Retention(RUNTIME)
    @interface LocksEach {
        LocksOne[] value();
    }

    interface Audited {
        @WithLock(value = "several/audit", waitFor = "0s")
        List<String> inherited(Supplier<List<String>> work);

        @WithLock(value = "several/audit", waitFor = "0s")
        List<String> overridden(Supplier<List<String>> work);
    }

    interface Billed {
        @WithLock(value = "several/bill", waitFor = "0s")
        List<String> inherited(Supplier<List<String>> work);
    }

    static class Transfers implements Audited, Billed {
        @LocksSource
        @LocksTarget
        public <T> T move(String from, String to, Supplier<T> work) {
            return work.get();
        }

        @LocksSource
        @WithLock(value = "several/#{#to}", waitFor = "0s")
        public String tryToMove(String from, String to) {
            return CurrentLease.get().lock();
        }

        @LocksOne("several/audit")
        @LocksOne("several/bill")
        public List<String> repeated(Supplier<List<String>> work) {
            return work.get();
        }

        @Override
        public List<String> inherited(Supplier<List<String>> work) {
            return work.get();
        }

        @Override
        @WithLock(value = "several/bill", waitFor = "0s")
        public List<String> overridden(Supplier<List<String>> work) {
            return work.get();
        }
    }

    static class Heir extends Transfers implements Audited {
        @Override
        public List<String> overridden(Supplier<List<String>> work) {
            return work.get();
        }
    }

    @AfterAll
    void stop() {
        context.close();
    }

    @Test
    void allLocks_areHeldWhileTheMethodRuns_andFreeAfterIt() {
        assertThat(transfers.move("b", "a", () -> held("a", "b"))).containsExactly("a", "b");
        assertThat(transfers.move("a", "a", () -> held("a", "b"))).containsExactly("a");
        assertThat(held("a", "b")).isEmpty();
    }

    @Test
    void annotations_addUp_unlessAnOverridingMethodHasItsOwn() {
        assertThat(transfers.repeated(() -> held("audit", "bill"))).containsExactly("audit", "bill");
        assertThat(transfers.inherited(() -> held("audit", "bill"))).containsExactly("audit", "bill");
        assertThat(transfers.overridden(() -> held("audit", "bill"))).containsExactly("bill");
    }

    @Test
    void annotation_bothInheritedAndReplaced_failsTheStart(ThreeMembers members) {
        Contexts.with(members)
                .withBean(Heir.class)
                .run(other -> assertThat(other)
                        .getFailure()
                        .hasStackTraceContaining("Heir.overridden: inherits the annotation of"));
    }

    /** Java's own order of strings would put the emoji first. */
    @ParameterizedTest
    @CsvSource({"first, second", "Ａ, 😀"})
    void locks_areTakenInTheOrderOfAcquireAll(String first, String second) throws Exception {
        BlockingCall<String> call;
        try (BlockingLease rival = locks.acquire("several/" + second)) {
            call = BlockingCall.start(() -> transfers.move(second, first, () -> "moved"));

            TestCluster.awaitUntil(
                    "the caller holds the first lock", () -> !held(first).isEmpty());
        }

        assertThat(call.result()).isEqualTo("moved");
    }

    @Test
    void refusalOfTheSecondLock_freesTheFirst() throws Exception {
        try (BlockingLease rival = locks.acquire("several/d")) {
            assertFails("held", () -> transfers.tryToMove("c", "d"));
        }

        assertThat(held("c")).isEmpty();
    }

    @Test
    void interruptOfTheSecondWait_freesTheFirst() throws Exception {
        try (BlockingLease rival = locks.acquire("several/f")) {
            BlockingCall<String> call = BlockingCall.start(() -> transfers.move("e", "f", () -> "moved"));
            TestCluster.awaitUntil(
                    "the caller holds the first lock", () -> !held("e").isEmpty());

            call.thread().interrupt();

            assertFails("unavailable", call::result);
            TestCluster.awaitUntil("the first lock is free", () -> held("e").isEmpty());
        }
    }

    @Test
    void lossOfAnyLock_givesLost_andFreesTheOthers() {
        assertFails(
                "lost",
                () -> transfers.move("g", "h", () -> {
                    locks.asLock("several/h").lease().close();
                    return "moved";
                }));

        assertThat(held("g", "h")).isEmpty();
    }

    /** Tokens of different locks cannot be compared, so the lease must not depend on the order of the names. */
    @Test
    void currentLease_isThatOfTheDirectAnnotation_orElseOfTheFirst() {
        assertThat(transfers.tryToMove("i", "j")).isEqualTo("several/j");
        assertThat(transfers.move("j", "i", CurrentLease::get).lock()).isEqualTo("several/j");
    }

    /** Returns those of the locks that a rival is refused. */
    private List<String> held(String... names) {
        return Stream.of(names)
                .filter(name -> Contexts.isHeld(locks, "several/" + name))
                .toList();
    }
}
