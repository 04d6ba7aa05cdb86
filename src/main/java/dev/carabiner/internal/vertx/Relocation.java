package dev.carabiner.internal.vertx;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What differs in the artifact {@code carabiner-client}. Its Vert.x is a copy in other packages,
 * which knows nothing of the event loops and verticles of the application.
 */
public final class Relocation {
    private static final boolean IS_APPLIED = Vertx.class.getName().startsWith("dev.carabiner.");

    private Relocation() {}

    /** Whether these classes are those of {@code carabiner-client}. */
    public static boolean isApplied() {
        return IS_APPLIED;
    }

    /** Whether this thread is an event loop: our own, or one of the application's Vert.x or Reactor. */
    public static boolean isOnEventLoop() {
        return Context.isOnEventLoopThread() || (IS_APPLIED && isForeignLoop(Thread.currentThread()));
    }

    private static boolean isForeignLoop(Thread thread) {
        return thread.getName().startsWith("vert.x-eventloop-thread-")
                || Stream.of(thread.getClass().getInterfaces())
                        .anyMatch(type -> type.getName().equals("reactor.core.scheduler.NonBlocking"));
    }

    /**
     * Returns one line if the class path has both artifacts. They have classes of the same names
     * with different signatures, so what works would depend on their order.
     */
    static Optional<String> conflict() {
        String ofTheOther =
                IS_APPLIED ? "/dev/carabiner/Carabiner.class" : "/dev/carabiner/shaded/io/vertx/core/Vertx.class";
        return Optional.ofNullable(Relocation.class.getResource(ofTheOther))
                .map(found -> "class path: both carabiner and carabiner-client (expected: one of them;"
                        + " carabiner has all the classes of carabiner-client)");
    }
}
