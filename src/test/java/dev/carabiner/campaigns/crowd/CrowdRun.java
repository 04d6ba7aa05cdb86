package dev.carabiner.campaigns.crowd;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs one case once, and judges it. */
final class CrowdRun {
    /** How long held leases rest before a fault or a measurement. */
    static final Duration REST = Duration.ofSeconds(25);

    /** A lock of {@code getLock} tells of its loss only in the log. */
    private static final Pattern LOGGED_LOSS =
            Pattern.compile("lock (\\S+) (?:was lost while held|could not be renewed|has no effect)");

    private static final int BUSY_THREADS = 8;

    private final Setup setup;
    private final Duration waitLimit;
    private final Processes processes;
    private final List<String> faults = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();
    private final NavigableMap<Long, String> phasesByMillis = new TreeMap<>();
    private OptionalLong faultMillis = OptionalLong.empty();
    private int leader;
    private Duration longestWait = Duration.ZERO;

    /** @param waitLimit how long the bystander may wait for a free lock */
    CrowdRun(Setup setup, Duration waitLimit) {
        this.setup = setup;
        this.waitLimit = waitLimit;
        this.processes = new Processes(setup);
    }

    /** Returns the verdict, {@code right} or {@code WRONG}, and the findings. */
    String run() throws IOException, InterruptedException {
        try (processes) {
            try {
                play();
            } catch (IOException | RuntimeException | AssertionError failure) {
                faults.add("broke off in " + phasesByMillis.lastEntry().getValue() + ", see failure.txt");
                Files.writeString(
                        setup.logs().resolve("failure.txt"), failure + "\n" + List.of(failure.getStackTrace()));
            }
            processes.running().forEach((name, child) -> check(child.process().isAlive(), name + " died"));
            processes.state("crowd").ifPresent(this::judgeCrowd);
            processes.state("bystander").ifPresent(this::judgeBystander);
        }
        return (faults.isEmpty() ? "right" : "WRONG " + faults) + "; " + String.join("; ", findings) + "; "
                + durations();
    }

    /** Returns the bystander's longest wait in this run; zero if it has reported none. */
    Duration longestWait() {
        return longestWait;
    }

    private void play() throws IOException, InterruptedException {
        begin("start");
        if (setup.load() != Case.NO_QUORUM) {
            processes.startBystander();
        }
        processes.start();
        leader = processes.awaitLeader();
        if (setup.load() == Case.NO_QUORUM) {
            take("warm-up", "crowd");
            loseQuorum();
            return;
        }
        take("warm-up", "crowd", "bystander");
        processes.take("probe", leader, "bystander");
        switch (setup.load()) {
            case READERS, READERS_DEFAULT_MEMORY -> take("read", "crowd");
            case POLLING -> {
                take("share", "crowd");
                take("poll", "crowd");
            }
            case HELD_SIGTERM, RATE_SIGTERM -> holdThrough("TERM");
            case HELD_KILL -> holdThrough("KILL");
            case HELD_PAUSE -> holdThrough("STOP");
            case BURST_PAUSE -> burstThrough("STOP");
            case BURST_KILL -> burstThrough("KILL");
            case BURST_SIGTERM -> burstThrough("TERM");
            case ROLLING_RESTART -> holdThroughRestarts();
            default -> {
                take("burst", "crowd");
                processes.take("finish", leader, "crowd");
            }
        }
        take("settle", "bystander");
        if (processes.awaitLeader() != leader) {
            findings.add("the leader changed without a fault");
        }
    }

    private void holdThrough(String signal) throws IOException, InterruptedException {
        take("hold", "crowd");
        begin("rest");
        Setup.sustain(REST);
        strike(processes.awaitLeader(), signal, Duration.ofSeconds(5));
        take("renew", "crowd");
    }

    private void burstThrough(String signal) throws IOException, InterruptedException {

        processes.take("renew", leader, "bystander"); // The next renewals are due in 3.3 s.
        begin("burst");
        processes.begin("burst", leader, "crowd");
        long dueMillis = System.currentTimeMillis() + 3_000;
        int victim = processes.awaitLeader();
        Thread.sleep(Math.max(0, dueMillis - System.currentTimeMillis()));
        strike(victim, signal, Duration.ofMillis(2_500));
        take("finish", "crowd");
    }

    /** @param pause how long {@code STOP} lasts */
    private void strike(int victim, String signal, Duration pause) throws IOException, InterruptedException {
        begin("fault");
        faultMillis = OptionalLong.of(phasesByMillis.lastKey());
        findings.add("SIG%s to n%d at %s, bystander began at n%d"
                .formatted(signal, victim, Instant.now(), (leader + 1) % 3));
        if (signal.equals("STOP")) {
            processes.pause(victim, pause);
        } else {
            processes.end(victim, signal);
        }
        leader = processes.awaitLeader();
    }

    private void holdThroughRestarts() throws IOException, InterruptedException {
        take("hold", "crowd");
        begin("rest");
        Setup.sustain(REST);
        List<Thread> busy = Stream.generate(() -> new Thread(CrowdRun::spin))
                .limit(BUSY_THREADS)
                .toList();
        busy.forEach(Thread::start);
        try {
            for (int i = 0; i < 3; i++) {
                begin("restart of n" + i);
                processes.end(i, "TERM");
                processes.startMember(i);
                processes.member(i).awaitStart(Processes.TIMEOUT);
                processes.awaitWhole();
            }
            take("renew", "crowd");
        } finally {
            busy.forEach(Thread::interrupt);
        }
        leader = processes.awaitLeader();
    }

    private static void spin() {
        while (!Thread.interrupted()) {
            Thread.onSpinWait();
        }
    }

    private void loseQuorum() throws IOException, InterruptedException {
        processes.end((leader + 1) % 3, "KILL");
        processes.end((leader + 2) % 3, "KILL");
        take("burst", "crowd");
        List<Long> heap = new ArrayList<>();
        try {
            while (heap.size() < 7) {
                Setup.sustain(Duration.ofSeconds(10));
                heap.add(processes.liveMebibytes(leader));
            }
        } finally {
            findings.add("live heap " + heap + " MiB");
        }
        // All waits have arrived by the second sample. The margin is for requests that are under way.
        check(Collections.max(heap) <= Math.max(heap.get(0), heap.get(1)) * 1.1 + 8, "the heap grew");
        processes.startMember((leader + 1) % 3);
        processes.startMember((leader + 2) % 3);
        take("finish", "crowd");
    }

    private void take(String step, String... applications) throws IOException, InterruptedException {
        begin(step);
        processes.take(step, leader, applications);
    }

    private void begin(String phase) {
        phasesByMillis.put(System.currentTimeMillis(), phase);
    }

    private void judgeCrowd(JsonObject state) {
        if (setup.load() == Case.BURST_GET_LOCK) {
            String log = String.join("\n", processes.named("crowd").err());
            state.put(
                    "lost",
                    LOGGED_LOSS
                            .matcher(log)
                            .results()
                            .map(loss -> loss.group(1))
                            .distinct()
                            .count());
        }
        judge("crowd", state, setup.load().crowdRefusals());
        check(state.getInteger("open") == 0 || setup.load() == Case.READERS_DEFAULT_MEMORY, "crowd still waits");
    }

    private void judgeBystander(JsonObject state) {
        judge("bystander", state, setup.load().bystanderRefusals());
        findings.add("least time left " + seconds(state.getLong("leastRemainingMillis")));
        faultMillis.ifPresent(fault -> findings.add("first renewals after the fault "
                + state.getJsonArray("renewedMillis").stream()
                        .map(renewed -> (Long) renewed - fault)
                        .filter(since -> since > 0)
                        .limit(2)
                        .map(CrowdRun::seconds)
                        .toList()));
        long millis = state.getLong("longestMillis");
        long fromMillis = state.getLong("longestFromMillis");
        longestWait = Duration.ofMillis(millis);
        check(longestWait.compareTo(waitLimit) <= 0, "bystander waited more than " + seconds(waitLimit.toMillis()));
        Optional.ofNullable(phasesByMillis.floorEntry(fromMillis))
                .ifPresent(phase -> findings.add("longest wait %d ms, from %s into %s (%s)"
                        .formatted(
                                millis,
                                seconds(fromMillis - phase.getKey()),
                                phase.getValue(),
                                Instant.ofEpochMilli(fromMillis))));
    }

    private void judge(String who, JsonObject state, Set<String> allowed) {
        JsonObject failures = state.getJsonObject("failures");
        findings.add("%s lost %d, served %d, open %d, failed %s"
                .formatted(
                        who, state.getInteger("lost"), state.getInteger("served"), state.getInteger("open"), failures));
        check(state.getInteger("lost") == 0, who + " lost leases");
        check(state.getInteger("served") > 0, who + " got nothing");
        check(allowed.containsAll(failures.fieldNames()), who + " had failures");
    }

    private void check(boolean holds, String fault) {
        if (!holds) {
            faults.add(fault);
        }
    }

    private String durations() {
        long nowMillis = System.currentTimeMillis();
        List<String> parts = new ArrayList<>();
        phasesByMillis.forEach((from, phase) -> parts.add(phase + " "
                + seconds(Optional.ofNullable(phasesByMillis.higherKey(from)).orElse(nowMillis) - from)));
        return "took " + seconds(nowMillis - phasesByMillis.firstKey()) + " " + parts;
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
    }
}
