package dev.carabiner.bench;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.bench.driver.Order;
import dev.carabiner.bench.report.Figure;
import dev.carabiner.bench.report.Place;
import dev.carabiner.bench.report.Sample;
import dev.carabiner.bench.report.ThreadFigure.Role;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** A cluster whose members have processes of their own, or the one driver of a peer's servers. */
final class MeasuredCluster implements AutoCloseable {
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_INTERVAL_MILLIS = 20;

    private final Setup setup;
    private final List<BenchProcess> members = new ArrayList<>();
    private Optional<Usage> atStart = Optional.empty();

    private MeasuredCluster(Setup setup) {
        this.setup = setup;
    }

    /** Starts a process for each of these orders, and returns once all are ready. */
    static MeasuredCluster start(Setup setup, ProcessBuilder process, List<JsonObject> starts)
            throws IOException, TimeoutException {
        MeasuredCluster cluster = new MeasuredCluster(setup);
        try {
            List<Future<JsonObject>> starting = new ArrayList<>();
            for (JsonObject start : starts) {
                BenchProcess member = BenchProcess.start(process);
                cluster.members.add(member);
                starting.add(member.tell(start));
            }
            BenchProcess.await(Future.all(starting));
            cluster.atStart = Cost.usage(cluster.members);
            return cluster;
        } catch (Exception failure) { // Also an interrupt, which Vert.x throws without declaring it.
            cluster.close();
            throw failure;
        }
    }

    List<BenchProcess> members() {
        return List.copyOf(members);
    }

    /** Returns the address of each member's gateway. */
    List<String> urls() throws TimeoutException {
        List<String> urls = new ArrayList<>();
        for (BenchProcess member : members) {
            urls.add(member.ask(Order.DESCRIBE.json()).getString("url"));
        }
        return urls;
    }

    /** Gives all members an order at once, and waits for their responses. */
    void askAll(JsonObject order) throws TimeoutException {
        BenchProcess.await(
                Future.join(members.stream().map(member -> member.tell(order)).toList()));
    }

    /** Returns the live heap of all members. */
    double heapBytes() throws TimeoutException {
        double bytes = 0;
        for (BenchProcess member : members()) {
            bytes += member.ask(Order.WEIGH.json()).getDouble("heap");
        }
        return bytes;
    }

    /** Lets callers on one member follow an order for a time slot. */
    @CanIgnoreReturnValue
    Sample work(JsonObject order, TimeSlot slot) throws TimeoutException, InterruptedException {
        return setup.isCarabiner()
                ? Cost.ofWork(members, roles(), List.of(at(slot.callers(), slot)), order, slot)
                        .at(slot.callers())
                : Cost.ofWork(members, members.get(slot.number() % members.size()), order, slot);
    }

    /** Returns the role of each process now. One that is no member has the callers. */
    Function<BenchProcess, Role> roles() throws TimeoutException, InterruptedException {
        BenchProcess leader = leader();
        return process -> {
            if (!members.contains(process)) {
                return Role.CALLERS;
            }
            return process == leader ? Role.LEADER : Role.FOLLOWERS;
        };
    }

    /** Measures what a member uses while no caller works. */
    Sample rest(Duration length) throws InterruptedException {
        Map<Figure, Double> figures = Cost.ofRest(members, length);
        atStart.ifPresent(then -> figures.put(Figure.RESIDENT_AT_START, then.residentBytes() / 1e6 / members.size()));
        return Sample.of(figures);
    }

    /** Returns the member at a place. Asks each time, because another one may have been elected. */
    BenchProcess at(Place place, TimeSlot slot) throws TimeoutException, InterruptedException {
        return members.get(slot.member(place, members.indexOf(leader()), members.size()));
    }

    BenchProcess leader() throws TimeoutException, InterruptedException {
        long beganNanos = System.nanoTime();
        while (System.nanoTime() - beganNanos < ELECTION_TIMEOUT.toNanos()) {
            for (BenchProcess member : members) {
                if (member.ask(Order.DESCRIBE.json()).getBoolean("leads")) {
                    return member;
                }
            }
            Thread.sleep(POLL_INTERVAL_MILLIS);
        }
        throw new IllegalStateException("registers: no leader within " + ELECTION_TIMEOUT.toSeconds() + " s");
    }

    /** Returns the names of so many locks in one shard, which the leader owns. */
    static JsonArray locksOf(BenchProcess leader, int count) throws TimeoutException {
        return leader.ask(Order.NAME_LOCKS.json().put("count", count)).getJsonArray("names");
    }

    /** Ends all members at once. None hands over its work, because no member stays to take it. */
    @Override
    public void close() {
        members.forEach(BenchProcess::dismiss);
        members.forEach(BenchProcess::close);
    }
}
