package dev.carabiner.internal.operations;

import static dev.carabiner.internal.lock.service.LockTestCluster.code;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberMessageCodec;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.ManualRing;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.ports.ScriptedBus;
import dev.carabiner.internal.ports.ScriptedRegister;
import dev.carabiner.internal.ports.ScriptedRegister.Mishap;
import dev.carabiner.internal.protocol.ListArgs;
import dev.carabiner.internal.protocol.LockDocument;
import dev.carabiner.internal.protocol.LockPage;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests pages of the locks of one member with four shards. */
final class LockListingTest {
    private static final int SHARDS = 4;

    private final ManualTime time = new ManualTime();
    private final List<ScriptedRegister> registers = new ArrayList<>();
    private Consumer<MemberMessage> spy = message -> {};
    private final ManualRing ring = new ManualRing();
    private final LockMember member = member();
    private final LockListing listing = new LockListing(member, new LockOperations(member, new ManualRing()));

    private LockMember member() {
        for (int shard = 0; shard < SHARDS; shard++) {
            registers.add(new ScriptedRegister(time));
        }
        LockSettings settings = new LockSettings(
                SHARDS, true, Duration.ZERO, Duration.ZERO, LockLimits.DEFAULT, 1_000, Long.MAX_VALUE, 0);
        return new LockMember(
                new LockPorts(
                        "m1",
                        time,
                        time,
                        new ScriptedBus((to, bytes) -> deliver(bytes)),
                        registers::get,
                        () -> Distances.NONE,
                        () -> Reach.NONE,
                        LockObserver.NONE),
                ring,
                settings);
    }

    LockListingTest() {
        member.start();
        ring.show(ManualRing.viewOf(1, List.of("m1"), List.of()));
        time.passMillis(1_000);
    }

    private void deliver(Buffer bytes) {
        var _ = time.after(Duration.ofMillis(1), () -> {
            spy.accept(MemberMessageCodec.decode(bytes));
            member.onMessage(bytes);
        });
    }

    private Future<Grant> hold(String lock, String id) {
        LeaseKey key = new LeaseKey(new LockName(lock), new LeaseId(id));
        return member.coordinator()
                .acquire(new LeaseRequest(key, LockMode.SHARED, 1, 1, 600_000, "", "{}", ""), 0, "connection");
    }

    private void hold(Iterable<String> locks) {
        List<Future<Grant>> held = new ArrayList<>();
        locks.forEach(lock -> held.add(hold(lock, "a")));
        time.passMillis(100);
        assertThat(held).allMatch(Future::succeeded);
    }

    private LockPage page(String prefix, String after, int count, int entries) {
        ListArgs args = new ListArgs(prefix, "", after.isEmpty() ? Optional.empty() : Optional.of(after), count);
        return page(args, entries);
    }

    private LockPage page(ListArgs args, int entries) {
        Future<LockPage> page = listing.page(args, entries, "connection").map(read -> read.document(Principal.ANYBODY));
        time.passMillis(200);
        assertThat(page.succeeded()).as("%s", page).isTrue();
        return page.result();
    }

    private static List<String> names(LockPage page) {
        return page.locks().stream().map(lock -> lock.lock().value()).toList();
    }

    @Test
    void page_ofNothing_isEmptyAndTheLast() {
        assertThat(page("", "", 100, 10_000)).isEqualTo(new LockPage(List.of(), Optional.empty()));
    }

    @Test
    void page_overAllShards_isSortedByName() {
        hold(List.of("d", "b", "a", "c", "e", "bb"));
        LockPage first = page("", "", 4, 10_000);
        assertThat(names(first)).containsExactly("a", "b", "bb", "c");
        assertThat(first.next()).contains("c");
        LockPage second = page("", "c", 4, 10_000);
        assertThat(names(second)).containsExactly("d", "e");
        assertThat(second.next()).isEmpty();
        assertThat(names(page("b", "", 4, 10_000))).containsExactly("b", "bb");
        assertThat(names(page("b", "b", 4, 10_000))).containsExactly("bb");
        LockDocument document = first.locks().get(0);
        assertThat(document.holders()).hasSize(1);
        assertThat(document.shard()).isEqualTo(member.shards().of(new LockName("a")));
    }

    private List<String> search(String prefix, String part) {
        return names(page(new ListArgs(prefix, part, Optional.empty(), 100), 10_000));
    }

    @Test
    void search_findsAPartInAnyLetterCase_andTakesItLiterally() {
        hold(List.of("orders/42", "Jobs/ORDER", "jobs/a.*", "ΟΔΟΣΑ", "straße"));
        assertThat(search("", "oRder")).containsExactly("Jobs/ORDER", "orders/42");
        assertThat(search("Jobs/", "order")).containsExactly("Jobs/ORDER");
        assertThat(search("jobs/", "order")).isEmpty();
        assertThat(search("", ".*")).containsExactly("jobs/a.*");
        assertThat(search("", "ΟΔΟΣ")).containsExactly("ΟΔΟΣΑ");
        assertThat(search("", "STRASSE")).containsExactly("straße");
    }

    @Test
    void search_amongMoreNamesThanAPageLooksAt_goesOnWithNext_andMissesNone() {
        List<String> all =
                IntStream.range(10_000, 15_000).mapToObj(i -> "n" + i).toList();
        for (int from = 0; from < all.size(); from += 500) {
            hold(all.subList(from, from + 500));
        }
        LockPage empty = page(new ListArgs("", "14999", Optional.empty(), 100), 10_000);
        assertThat(empty.locks()).isEmpty();
        assertThat(empty.next()).isPresent();

        for (String part : List.of("14999", "99", "47")) {
            List<String> read = new ArrayList<>();
            Optional<String> after = Optional.empty();
            do {
                LockPage page = page(new ListArgs("", part, after, 50), 10_000);
                assertThat(page.locks()).hasSizeLessThanOrEqualTo(50);
                read.addAll(names(page));
                after = page.next();
            } while (after.isPresent());
            assertThat(read)
                    .isEqualTo(all.stream().filter(name -> name.contains(part)).toList());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 32, 1_024})
    void search_withAnyNumberOfShards_asksForABoundedNumberOfNames(int shards) {
        int count = NameSelection.countPerShard(new ListArgs("", "x", Optional.empty(), 1_000), shards);
        assertThat(count * shards).isBetween(1_000, NameSelection.SEARCH_LIMIT);
    }

    @Test
    void page_endsExactlyWithTheLastName_hasNoNext() {
        hold(List.of("a", "b"));
        assertThat(page("", "", 2, 10_000).next()).isEmpty();
        assertThat(page("", "", 1, 10_000).next()).contains("a");
    }

    @Test
    void page_ofGreatDocuments_isCutEarly_butNeverBeforeTheFirst() {
        for (String lock : List.of("a", "b", "c", "d")) {
            for (int i = 0; i < 3; i++) {
                var _ = hold(lock, "id" + i);
            }
        }
        time.passMillis(100);
        LockPage page = page("", "", 100, 7);
        assertThat(names(page)).containsExactly("a", "b");
        assertThat(page.next()).contains("b");
        LockPage tight = page("", "b", 100, 2);
        assertThat(names(tight)).containsExactly("c");
        assertThat(tight.next()).contains("c");
        assertThat(page("", "c", 100, 2).next()).isEmpty();
    }

    @Test
    void page_aLockThatIsFreeByThen_isLeftOut() {
        hold(List.of("a", "b", "c"));
        boolean[] released = {false};
        spy = message -> {
            boolean names = message instanceof MemberMessage.Replies answer
                    && answer.items().stream()
                            .anyMatch(
                                    item -> item.reply() instanceof dev.carabiner.internal.lock.rules.LockReply.Names);
            if (names && !released[0]) {
                released[0] = true;
                LeaseKey key = new LeaseKey(new LockName("b"), new LeaseId("a"));
                var _ = member.call(
                        member.shardOf(key),
                        Duration.ofSeconds(1),
                        from -> new LockCommand.Release(from, key, Optional.empty(), Principal.ANYBODY));
            }
        };
        LockPage page = page("", "", 2, 10_000);
        assertThat(names(page)).containsExactly("a");
        assertThat(page.next()).contains("b");
    }

    @Test
    void page_oneShardIsSilent_isUnavailableWithinTheBound() {
        hold(List.of("a", "b", "c"));
        ScriptedRegister silent = registers.get(2);
        silent.reading(Mishap.SILENT, Mishap.SILENT, Mishap.SILENT);
        Future<?> page = listing.page(ListArgs.first(""), LockListing.ENTRY_LIMIT, "connection");
        time.passMillis(1_801);
        assertThat(code(page)).isEqualTo(ErrorCode.UNAVAILABLE);
    }

    @Property(tries = 40)
    void pages_oneAfterTheOther_areAllLocksInOrder(@ForAll long seed) {
        LockListingTest fresh = new LockListingTest();
        Random random = new Random(seed);
        TreeSet<String> all = new TreeSet<>();
        for (int i = random.nextInt(250); i > 0; i--) {
            all.add(Integer.toString(random.nextInt(10_000), 7));
        }
        fresh.hold(all);
        String prefix = random.nextBoolean() ? "" : Integer.toString(random.nextInt(7));
        int count = 1 + random.nextInt(150);
        int entries = 1 + random.nextInt(300);
        List<String> read = new ArrayList<>();
        Optional<String> after = Optional.of("");
        while (after.isPresent()) {
            LockPage page = fresh.page(prefix, after.get(), count, entries);
            assertThat(page.locks()).hasSizeBetween(page.next().isPresent() ? 1 : 0, Math.min(count, entries));
            read.addAll(names(page));
            after = page.next();
        }
        all.removeIf(name -> !name.startsWith(prefix));
        assertThat(read).containsExactlyElementsOf(all);
    }
}
