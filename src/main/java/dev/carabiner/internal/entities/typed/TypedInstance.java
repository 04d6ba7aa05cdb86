package dev.carabiner.internal.entities.typed;

import dev.carabiner.Entity;
import dev.carabiner.EntityContext;
import dev.carabiner.KeyedMessage;
import dev.carabiner.OperationFailure;
import dev.carabiner.Registration;
import dev.carabiner.TypedEntity;
import dev.carabiner.internal.base.timing.UserCode;
import dev.carabiner.internal.entities.EntityFailures;
import dev.carabiner.internal.entities.InstanceScope;
import dev.carabiner.internal.mapping.TypedMessages;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One instance of a typed entity, as its host runs it.
 *
 * @param <M> the type of the messages
 * @param <R> the type of the replies
 */
public final class TypedInstance<M, R> implements Entity {
    private final TypedEntity<M, R> entity;
    private final Context context;

    private TypedInstance(TypedEntity<M, R> entity, Context context) {
        this.entity = entity;
        this.context = context;
    }

    /** Returns a factory for a host. */
    public static <M, R> Function<InstanceScope, Future<? extends Entity>> factory(
            Function<EntityContext, Future<? extends TypedEntity<M, R>>> typed) {
        Objects.requireNonNull(typed, "factory: null (expected: a function that loads an entity)");
        return scope -> {
            Context context = new Context(scope);
            return UserCode.<TypedEntity<M, R>>call("the factory", () -> typed.apply(context))
                    .map(entity -> new TypedInstance<>(
                            Objects.requireNonNull(entity, "the factory gave null (expected: a TypedEntity)"),
                            context));
        };
    }

    /**
     * Reads a message, which needs no instance yet.
     *
     * @return gives the message to an instance of {@link #factory}, and returns its reply as JSON
     * @throws OperationFailure {@code bad_request}
     */
    @SuppressWarnings("unchecked") // The host has the factory of this type.
    public static <M, R> Function<Entity, Future<Object>> read(
            TypedMessages<M, R> messages, @Nullable Object json, Optional<String> caller) {
        M message = messages.read(json);
        return instance -> ((TypedInstance<M, R>) instance).handle(messages, message, caller);
    }

    @Override
    public Future<?> handle(KeyedMessage<Object> message) {
        throw new UnsupportedOperationException("a typed instance takes only messages that were read for it");
    }

    private Future<Object> handle(TypedMessages<M, R> messages, M message, Optional<String> caller) {
        context.caller = caller;
        return context.ending(
                UserCode.<R>call("handle", () -> entity.handle(message)).map(messages::writeReply));
    }

    @Override
    public Future<?> close() {
        return entity.close();
    }

    private static final class Context implements EntityContext {
        private final InstanceScope scope;
        private volatile Optional<String> caller = Optional.empty();

        Context(InstanceScope scope) {
            this.scope = scope;
        }

        /** Ends the instance if this step fails, before the host learns of that. */
        Future<Object> ending(Future<Object> step) {
            return step.andThen(outcome -> {
                caller = Optional.empty();
                if (outcome.failed() && !EntityFailures.isRefusal(outcome.cause())) {
                    end();
                }
            });
        }

        @Override
        public String key() {
            return scope.key();
        }

        @Override
        public long token() {
            return scope.lease().token();
        }

        @Override
        public boolean isHeld() {
            return scope.lease().isHeld();
        }

        @Override
        public Optional<String> caller() {
            return caller;
        }

        @Override
        public void end() {
            scope.end();
        }

        @Override
        public Registration after(Duration delay, Supplier<Future<?>> task) {
            Objects.requireNonNull(delay, "delay: null (expected: a Duration)");
            Objects.requireNonNull(task, "task: null (expected: a function that returns a future)");
            return scope.after(delay, () -> ending(UserCode.call("the task", task)));
        }
    }
}
