package dev.carabiner.api.keyed;

import dev.carabiner.EntityContext;
import dev.carabiner.EntityRefusal;
import dev.carabiner.EntityType;
import dev.carabiner.TypedEntity;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;

/** A typed entity that does as it is told, and writes its story into a list. */
final class Counter implements TypedEntity<Counter.Command, String> {
    sealed interface Command {}

    sealed interface Open extends Command {}

    record Add(long amount) implements Open {}

    record WhoAmI() implements Open {}

    record Refuse() implements Open {}

    record Throw() implements Open {}

    record End() implements Command {}

    record Later(long seconds, Command command) implements Command {}

    private final EntityContext context;
    private final List<String> story;
    private long sum;

    private Counter(EntityContext context, List<String> story) {
        this.context = context;
        this.story = story;
    }

    static EntityType<Command, String> type(String name) {
        return EntityType.of(name, Command.class, String.class);
    }

    static Future<Counter> load(EntityContext context, List<String> story) {
        story.add("load " + context.key());
        return switch (context.key()) {
            case "unknown" -> Future.failedFuture(new EntityRefusal("no such counter"));
            case "broken" -> Future.failedFuture(new IllegalStateException("the password is secret"));
            default -> Future.succeededFuture(new Counter(context, story));
        };
    }

    @Override
    public Future<String> handle(Command command) {
        switch (command) {
            case Add add -> {
                sum += add.amount();
                story.add("sum " + sum);
            }
            case WhoAmI _ -> {
                return Future.succeededFuture(
                        context.caller().map(who -> "client " + who).orElse("member") + ", token " + context.token());
            }
            case Refuse _ -> throw new EntityRefusal("not today");
            case Throw _ -> throw new IllegalStateException("the password is secret");
            case Later later -> context.after(Duration.ofSeconds(later.seconds()), () -> handle(later.command()));
            default -> context.end();
        }
        return Future.succeededFuture("" + sum);
    }

    @Override
    public Future<?> close() {
        return Future.succeededFuture(story.add("close"));
    }
}
