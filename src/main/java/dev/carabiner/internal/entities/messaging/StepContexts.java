package dev.carabiner.internal.entities.messaging;

import dev.carabiner.internal.entities.Step;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Gives each step of an entity a duplicate of its host's context. Vert.x continues the futures of
 * the step on that duplicate, so the current context tells which step is calling.
 */
public final class StepContexts implements Step.Runner {
    private final Context root;

    /** The steps in progress. Their futures may complete on any thread. */
    private final Map<Context, Step> steps = new ConcurrentHashMap<>();

    private StepContexts(Context root) {
        this.root = root;
    }

    /** Returns the runner that all hosts of this context share. */
    static StepContexts of(Context root) {
        return (StepContexts) Contexts.data(root).computeIfAbsent(StepContexts.class, first -> new StepContexts(root));
    }

    /** Returns the step whose code is calling, if it runs in this Vert.x. */
    public static Optional<Step> current(Vertx vertx) {
        Context context = Vertx.currentContext();
        return context != null
                        && context.owner().equals(vertx)
                        && Contexts.data(context).get(StepContexts.class) instanceof StepContexts known
                ? Optional.ofNullable(known.steps.get(context))
                : Optional.empty();
    }

    @Override
    public <T> Future<T> run(Step step, Supplier<Future<T>> code) {
        Context own = Contexts.duplicate(root);
        steps.put(own, step);
        Future<T> outcome = Contexts.call(own, code);
        if (outcome.isComplete()) {
            steps.remove(own);
        } else {
            outcome.onComplete(ended -> steps.remove(own));
        }
        return outcome;
    }
}
