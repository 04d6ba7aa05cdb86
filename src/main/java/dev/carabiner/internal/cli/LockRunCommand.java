package dev.carabiner.internal.cli;

import dev.carabiner.Lease;
import dev.carabiner.LeaseSet;
import dev.carabiner.LockOptions;
import dev.carabiner.OperationFailure;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.internal.cli.process.ExactCommand;
import dev.carabiner.internal.cli.process.GuardedCommand;
import dev.carabiner.internal.cli.process.Signals;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import dev.carabiner.internal.holder.DefaultHolder;
import dev.carabiner.internal.protocol.LockNames;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code carabiner lock}: runs a command while holding a lock. */
@Command(
        name = "lock",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {
            "Runs a command while holding a lock, or holds it until interrupted.",
            "",
            "The lease is renewed automatically. The command finds the lock, its fencing token and the"
                    + " lease in CARABINER_LOCK, CARABINER_TOKEN and CARABINER_LEASE. A resource that rejects tokens"
                    + " below the highest it has seen is safe even from a command that was suspended. Signals are"
                    + " forwarded. The lock is held until the command and all processes that it started have ended.",
            "",
            "With --also, these variables describe the first lock, and CARABINER_TOKENS is a JSON object with the"
                    + " token of each lock.",
            ""
        },
        exitCodeListHeading = "%nExit status: the command's own, 128 plus the number of the signal that ended it, or%n",
        exitCodeList = {
            "1:the lock was not acquired (-E sets another status)",
            "64:invalid flag, name or value",
            "69:no member is reachable, or the cluster has no quorum",
            "74:standard output cannot be written (only without a command)",
            "75:the lock was lost before the command was seen to end",
            "77:missing or invalid credential, or permission denied",
            "127:the command cannot be started"
        })
final class LockRunCommand implements Callable<Integer> {
    /** The label of the words that are the command. */
    static final String COMMAND = "CMD";

    private static final int HIGHEST_STATUS = 255;

    private static final Set<String> NOT_ACQUIRED = Set.of("held", "timeout", "conflict", "too_many", "lost");

    @Parameters(index = "0", paramLabel = "NAME", description = "The lock.")
    private String name = "";

    @Parameters(
            index = "1..*",
            paramLabel = COMMAND,
            parameterConsumer = JobWords.class,
            description = "The command and its arguments. Put the flags of lock before it, and then --.")
    private List<String> words = List.of();

    @Option(
            names = "--also",
            arity = "1..*",
            paramLabel = "NAME",
            description = "Further locks, to take all or none; at most 100 in all. Put -- before the command.")
    private List<String> also = List.of();

    @Option(
            names = "--at-least",
            paramLabel = "D",
            description = "Keeps the lock taken for this long after the grant, even if the command ends earlier.")
    private String atLeast = "0s";

    @Option(
            names = "--at-most",
            paramLabel = "D",
            description = "Ends the command this long after the grant, as if the lock was lost.")
    private Optional<String> atMost = Optional.empty();

    @Option(names = "--ttl", paramLabel = "D", description = "Time to live between renewals. Default: 30s.")
    private String ttl = "30s";

    @Option(names = "--wait", paramLabel = "D", description = "How long to wait for the lock. Default: forever.")
    private Optional<String> wait = Optional.empty();

    @Option(names = "--no-wait", description = "Fails at once if the lock is held.")
    private boolean noWait;

    @Option(names = "--shared", description = "Takes the lock in shared mode.")
    private boolean shared;

    @Option(names = "--permits", paramLabel = "N", description = "Takes this many permits of a semaphore.")
    private Optional<Integer> permits = Optional.empty();

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Total permits of the semaphore; must be the same for all callers.")
    private Optional<Integer> limit = Optional.empty();

    @Option(names = "--other-limits", description = "Allows callers with another --limit; the smallest counts.")
    private boolean otherLimits;

    @Option(names = "-E", paramLabel = "CODE", description = "Exit status if the lock is not acquired. Default: 1.")
    private int notAcquired = ExitStatus.FAILED;

    @Option(
            names = "--grace",
            paramLabel = "D",
            description = "Time between TERM and KILL if the lock is lost; at most half the time to live. Default: 5s.")
    private String grace = "5s";

    @Mixin
    private ClientFlags flags = new ClientFlags();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private final Terminal terminal;
    private final CompletableFuture<String> firstSignal = new CompletableFuture<>();
    private final Set<String> signals = ConcurrentHashMap.newKeySet();
    private volatile Optional<GuardedCommand> running = Optional.empty();

    LockRunCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        JobWords.check(spec, name, words);
        if (notAcquired < 0 || notAcquired > HIGHEST_STATUS) {
            throw refused("-E: " + notAcquired + " (expected: 0 to " + HIGHEST_STATUS + ")");
        }
        LockOptions options = options();
        Duration graceTime = DurationFlag.parse(spec, "--grace", grace);
        try {
            var _ = LockNames.inOrder(names());
        } catch (OperationFailure mistake) {
            terminal.complain(mistake);
            return ExitStatus.USAGE;
        }
        Signals.listenToEnds(this::signalled);
        int status = new ConnectedCommand(terminal, flags).run(client -> lock(client, options, graceTime));
        signals.stream().filter(signal -> Signals.exitStatus(signal) == status).forEach(Signals::dieOf);
        return status;
    }

    private List<String> names() {
        return Stream.concat(Stream.of(name), also.stream()).toList();
    }

    private LockOptions options() {
        try {
            LockOptions options = LockOptions.defaults()
                    .withTtl(DurationFlag.parse(spec, "--ttl", ttl))
                    .heldAtLeast(DurationFlag.parse(spec, "--at-least", atLeast))
                    .heldBy(DefaultHolder.ofCommand());
            if (otherLimits && limit.isEmpty()) {
                throw refused("--other-limits: without --limit (expected: both)");
            }
            options = otherLimits ? options.allowingOtherLimits() : options;
            // A command keeps its lease during its grace, so its guard watches the time.
            options = longestHold()
                    .filter(most -> words.isEmpty())
                    .map(options::heldAtMost)
                    .orElse(options);
            if (shared || permits.isPresent() || limit.isPresent()) {
                options = sharing(options);
            }
            if (noWait && wait.isPresent()) {
                throw refused("--wait: " + wait.get() + " with --no-wait (expected: one of them)");
            }
            return noWait
                    ? options.waitingFor(Duration.ZERO)
                    : wait.map(text -> DurationFlag.parse(spec, "--wait", text))
                            .map(options::waitingFor)
                            .orElseGet(options::waitingForEver);
        } catch (IllegalArgumentException mistake) {
            throw refused(String.valueOf(mistake.getMessage()));
        }
    }

    private Optional<Duration> longestHold() {
        return atMost.map(text -> {
            Duration most = DurationFlag.parse(spec, "--at-most", text);
            if (most.isZero() || most.compareTo(DurationFlag.parse(spec, "--at-least", atLeast)) < 0) {
                throw refused("--at-most: " + text + " (expected: above zero, and no less than --at-least)");
            }
            return most;
        });
    }

    private LockOptions sharing(LockOptions options) {
        if (shared && permits.isEmpty() && limit.isEmpty()) {
            return options.shared();
        }
        if (shared || limit.isEmpty()) {
            throw refused(
                    shared
                            ? "--shared: with --permits or --limit (expected: neither of them)"
                            : "--limit: missing (expected: the total number of permits, because"
                                    + " --permits is given)");
        }
        return options.permits(permits.orElse(1), limit.get());
    }

    private ParameterException refused(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private void signalled(String signal) {
        signals.add(signal);
        var _ = firstSignal.complete(signal);
        running.ifPresent(command -> command.signal(signal));
    }

    private int lock(CarabinerClient client, LockOptions options, Duration graceTime)
            throws InterruptedException, ExecutionException {
        WantedLocks wanted = new WantedLocks(client, names(), options);
        CompletableFuture<LeaseSet> acquiring = completed(wanted.acquire());
        try {
            CompletableFuture.anyOf(acquiring, firstSignal).get();
        } catch (ExecutionException refused) {
            if (ConnectedCommand.code(refused).filter(NOT_ACQUIRED::contains).isEmpty()) {
                throw refused;
            }
            terminal.complain(refused);
            return notAcquired;
        }
        if (firstSignal.isDone()) {
            wanted.giveBack();
            return Signals.exitStatus(firstSignal.join());
        }
        LeaseSet set = acquiring.join();
        List<Lease> leases = names().stream().map(set::get).toList();
        int status;
        try {
            status = words.isEmpty() ? hold(set, leases) : guard(leases, options.ttl(), graceTime);
        } catch (IOException failure) {
            terminal.complain(ExactCommand.reason(words.get(0), failure));
            wanted.giveBack();
            status = ExitStatus.NOT_STARTED;
        }
        try {
            ConnectedCommand.result(set.release());
        } catch (ExecutionException failure) {
            if (status == ExitStatus.OK && ConnectedCommand.code(failure).equals(Optional.of("lost"))) {
                terminal.complain(failure); // The loss was not known yet when the work ended.
                return ExitStatus.LOST;
            }
            // The lease expires by itself, and the command has done its work. But it may now run again too soon.
            if (!options.atLeast().isZero() && status != ExitStatus.LOST) {
                terminal.complain("--at-least: the lock may be free earlier: " + Terminal.reason(failure));
            }
        }
        return status;
    }

    private int hold(LeaseSet set, List<Lease> leases) throws InterruptedException, ExecutionException {
        // On another thread, because a stalled output must not keep the lock from being released.
        var _ = CompletableFuture.runAsync(() -> leases.forEach(lease -> terminal.out()
                .println("locked " + TextTable.printable(lease.lock()) + " token=" + lease.token() + " lease="
                        + lease.leaseId())));
        CompletableFuture.anyOf(completed(set.lost()), firstSignal).get();
        Optional<Lease> lost = leases.stream().filter(lease -> !lease.isHeld()).findFirst();
        lost.ifPresent(lease -> terminal.complain(GuardedCommand.called(lease, leases) + " was lost"));
        return lost.isPresent() ? ExitStatus.LOST : ExitStatus.OK;
    }

    private int guard(List<Lease> leases, Duration lasting, Duration graceTime)
            throws IOException, InterruptedException {
        GuardedCommand command = GuardedCommand.start(terminal, leases, words, lasting, graceTime);
        running = Optional.of(command);
        if (firstSignal.isDone()) {
            command.signal(firstSignal.join()); // The signal came before the command had started.
        }
        return command.await(longestHold().orElse(ChronoUnit.FOREVER.getDuration()));
    }

    private static <T> CompletableFuture<T> completed(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture();
    }
}
