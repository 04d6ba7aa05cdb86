package dev.carabiner.internal.tools.conform;

import dev.carabiner.internal.tools.conform.judge.Entry.Asked;
import dev.carabiner.internal.tools.conform.judge.Finding;
import dev.carabiner.internal.tools.conform.judge.Judge;
import dev.carabiner.internal.tools.conform.judge.Task;
import dev.carabiner.internal.tools.conform.judge.Transcript;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.ServerWebSocketHandshake;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Hands out the tasks, takes the reports, and serves the sockets of the client. Plays a second
 * member at a port of its own.
 */
final class ScriptedMember extends VerticleBase {
    private static final System.Logger LOG = System.getLogger(ScriptedMember.class.getName());

    private static final long TICK_INTERVAL_MILLIS = 10;
    /** The shortest pause of this process that may make a client look late. */
    private static final long STALL_LIMIT_MILLIS = 150;

    /** How many ticks the kit waits for the client to close its last socket. */
    private static final int CLOSING_TRIES = 30;

    /** The name of the member at the port that the program knows. */
    private static final String MEMBER = "conform";
    /** The name of the member at the port that only a {@code welcome} names. */
    static final String SECOND_MEMBER = "conform-2";

    private static final String SOCKETS = "/v1/ws";
    private static final String REPORTS = "/report/";

    private final int wantedPort;
    private final Course course;
    private final Consumer<String> progress;
    private final Promise<Course> done = Promise.promise();
    private volatile int port;

    // Owned by this verticle's event loop.
    private int otherPort;
    private final Set<String> spent = new HashSet<>();
    private Optional<ScenarioRun> run = Optional.empty();
    private TaskTimeout taskTimeout = TaskTimeout.begin(System.nanoTime());
    private long tickedNanos;
    private boolean paused;
    private int credentials;

    /** @param progress receives one line for each event */
    ScriptedMember(int port, Course course, Consumer<String> progress) {
        this.wantedPort = port;
        this.course = course;
        this.progress = progress;
    }

    int port() {
        return port;
    }

    /** Completes when the client has had all tasks. Fails if it has stopped before one that can break a rule. */
    Future<Course> done() {
        return done.future();
    }

    @Override
    public Future<?> start() {
        return listen(wantedPort)
                .compose(server -> {
                    port = server.actualPort();
                    return listen(0);
                })
                .onSuccess(this::begin);
    }

    private Future<HttpServer> listen(int wanted) {
        HttpServerOptions options = new HttpServerOptions()
                .setHost("127.0.0.1")
                .setPort(wanted)
                .setMaxWebSocketFrameSize(ScriptedSocket.FRAME)
                .setMaxWebSocketMessageSize(ScriptedSocket.FRAME)
                .setWebSocketClosingTimeout(1)
                .setWebSocketSubProtocols(List.of(ScriptedSocket.PROTOCOL));
        return vertx.createHttpServer(options)
                .requestHandler(this::serve)
                .webSocketHandshakeHandler(this::shakeHands)
                .webSocketHandler(this::accept)
                .listen();
    }

    private void begin(HttpServer other) {
        otherPort = other.actualPort();
        tickedNanos = System.nanoTime();
        vertx.setPeriodic(TICK_INTERVAL_MILLIS, timer -> tick(System.nanoTime()));
    }

    private void tick(long nowNanos) {
        paused |= nowNanos - tickedNanos > STALL_LIMIT_MILLIS * 1_000_000;
        tickedNanos = nowNanos;
        run.ifPresent(present -> present.locks().advance(present.now()));
        taskTimeout.end(nowNanos, port, run.map(ScenarioRun::scenario)).ifPresent(this::giveUp);
    }

    private void giveUp(TimeoutException timeout) {
        if (run.isPresent() && course.hasOnlyWarningsLeft()) {
            run = Optional.empty();
            course.abandon(String.valueOf(timeout.getMessage()));
            done.tryComplete(course);
        } else {
            done.tryFail(timeout);
        }
    }

    private void shakeHands(ServerWebSocketHandshake handshake) {
        if (!Set.of("/", SOCKETS).contains(handshake.path())) {
            handshake.reject(404).onFailure(gone -> {});
        } else if (run.isEmpty() || run.get().refusesHandshake(memberAt(handshake.localAddress()))) {
            handshake.reject(503).onFailure(gone -> {});
        } else {
            handshake.accept().onFailure(gone -> {});
        }
    }

    private void accept(ServerWebSocket socket) {
        String member = memberAt(socket.localAddress());
        String other = "http://127.0.0.1:" + (member.equals(MEMBER) ? otherPort : port);
        run.ifPresentOrElse(
                present -> present.accept(socket, member, List.of(other)),
                () -> socket.close().onFailure(gone -> {}));
    }

    private String memberAt(SocketAddress reached) {
        return reached.port() == port ? MEMBER : SECOND_MEMBER;
    }

    private void serve(HttpServerRequest request) {
        String path = request.path();
        if (path.equals("/task")) {
            handOut(request, CLOSING_TRIES);
        } else if (path.equals("/credential")) {
            request.response().end("conform-" + ++credentials).onFailure(gone -> {});
        } else if (path.startsWith(REPORTS)) {
            String token = request.getParam("token", "0");
            boolean known = token.matches("\\d{1,18}")
                    && run.filter(present -> present.report(path.substring(REPORTS.length()), Long.parseLong(token)))
                            .isPresent();
            end(request, known ? 204 : 400);
        } else {
            end(request, 404);
        }
    }

    private static void end(HttpServerRequest request, int status) {
        request.response().setStatusCode(status).end().onFailure(gone -> {});
    }

    /**
     * Ends the present run, and begins the next one. The client has closed its socket, but that may
     * arrive after this request.
     */
    private void handOut(HttpServerRequest request, int tries) {
        if (tries > 0 && run.filter(ScenarioRun::hasOpenSocket).isPresent()) {
            vertx.setTimer(TICK_INTERVAL_MILLIS, later -> handOut(request, tries - 1));
            return;
        }
        run.ifPresent(ended -> judge(ended.scenario(), ended.end()));
        run = course.current().map(scenario -> new ScenarioRun(vertx, scenario, spent));
        paused = false;
        taskTimeout = TaskTimeout.begin(System.nanoTime());
        if (run.isEmpty()) {
            request.response().setStatusCode(204).end().onComplete(sent -> done.tryComplete(course));
            return;
        }
        Scenario next = run.get().scenario();
        progress.accept(course.position() + " " + next.name());
        request.response()
                .putHeader("Content-Type", "application/json")
                .end(document(next.task()).encode())
                .onFailure(gone -> {});
    }

    private void judge(Scenario scenario, Transcript transcript) {
        List<Finding> findings = findings(scenario, transcript);
        if (findings.stream().anyMatch(Finding::isBreach)) {
            LOG.log(
                    Level.DEBUG,
                    () -> transcript.task().lock() + (paused ? ", disturbed by a pause of this process" : "") + "\n    "
                            + transcript.entries().stream()
                                    .map(Object::toString)
                                    .collect(Collectors.joining("\n    ")));
        }
        course.take(findings, paused);
        transcript.entries().stream()
                .filter(Asked.class::isInstance)
                .map(entry -> ((Asked) entry).args().get("leaseId"))
                .filter(String.class::isInstance)
                .forEach(leaseId -> spent.add((String) leaseId));
    }

    private static List<Finding> findings(Scenario scenario, Transcript transcript) {
        if (scenario.otherCluster()) {
            return Judge.judgeChoiceOfCluster(transcript, SECOND_MEMBER);
        }
        return scenario.impairment()
                .map(impairment -> Judge.judge(transcript, impairment))
                .orElseGet(() -> Judge.judge(transcript));
    }

    private static JsonObject document(Task task) {
        JsonObject document = new JsonObject()
                .put("lock", task.lock())
                .put("ttl", task.ttl())
                .put("wait", task.maxWait())
                .put("hold", task.hold());
        task.pause().ifPresent(millis -> document.put("pause", millis));
        task.close().ifPresent(after -> document.put("close", after));
        task.entity().ifPresent(name -> document.put("entity", name));
        return document;
    }
}
