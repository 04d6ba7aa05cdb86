package dev.carabiner.internal.tools.conform;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Consumer;

/** Tests one client of WebSockets, which begins with {@code GET /task}. */
public final class Conformance {
    private final ScriptedMember member;

    private Conformance(ScriptedMember member) {
        this.member = member;
    }

    /**
     * What was found.
     *
     * @param verdicts one for each rule that a client can break, in the order of the page
     * @param omitted the scenarios that could not be judged, because this process was paused
     * @param warnings what was wrong in the scenarios that only warn
     */
    public record Result(List<RuleVerdict> verdicts, List<String> omitted, List<RuleVerdict.Breach> warnings) {
        public Result {
            verdicts = List.copyOf(verdicts);
            omitted = List.copyOf(omitted);
            warnings = List.copyOf(warnings);
        }

        public boolean isKept() {
            return verdicts.stream().noneMatch(RuleVerdict::isBroken);
        }
    }

    /** The names of all scenarios, in their order. */
    public static List<String> scenarios() {
        return Scenario.names();
    }

    /**
     * Listens on loopback. Ends with {@code vertx}.
     *
     * @param scenarios some of {@link #scenarios}
     * @param port 0 for any free one
     * @param progress receives one line for each event, on an event loop
     */
    public static Future<Conformance> open(Vertx vertx, List<String> scenarios, int port, Consumer<String> progress) {
        Course course = new Course(scenarios.stream().map(Scenario::named).toList());
        ScriptedMember member = new ScriptedMember(port, course, progress);
        return vertx.deployVerticle(member).map(deployed -> new Conformance(member));
    }

    public int port() {
        return member.port();
    }

    /**
     * Completes when the client has done all tasks. Fails with a
     * {@link java.util.concurrent.TimeoutException} if none comes, or if it does not ask for the
     * next task while one that can break a rule is left.
     */
    public Future<Result> result() {
        return member.done().map(course -> new Result(course.verdicts(), course.omitted(), course.warnings()));
    }
}
