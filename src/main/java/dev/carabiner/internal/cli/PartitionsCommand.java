package dev.carabiner.internal.cli;

import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import dev.carabiner.internal.protocol.PartitionLocks;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code carabiner partitions}: shows who runs which partitions. */
@Command(
        name = "partitions",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {
            "Shows who runs which partitions, and which run nowhere. It shows leases, not running code: a partition whose start hangs is held too, and its holder logs that.",
            ""
        })
final class PartitionsCommand implements Callable<Integer> {
    @Parameters(
            arity = "0..1",
            paramLabel = "NAME",
            description = "Of the work, or entities/NAME for entities. Default: all.")
    private String name = "";

    @Mixin
    private AskFlags flags = new AskFlags();

    private final Terminal terminal;

    PartitionsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        return flags.run(terminal, client -> {
            JsonObject locks = LocksCommand.read(client, PartitionLocks.PREFIX + (name.isEmpty() ? "" : name + "/"));
            List<JsonObject> groups = groupsIn(locks).entrySet().stream()
                    .filter(group -> name.isEmpty() || group.getKey().name().equals(name))
                    .map(group -> document(group.getKey(), group.getValue()))
                    .toList();
            flags.show(terminal, JsonObject.of("groups", new JsonArray(groups)), this::show);
            return ExitStatus.OK;
        });
    }

    /** Returns the partitions of each holder in each group. */
    private static Map<PartitionLocks, Map<String, BitSet>> groupsIn(JsonObject locks) {
        Map<PartitionLocks, Map<String, BitSet>> groups = new LinkedHashMap<>();
        Documents.each(locks, "locks").forEach(lock -> {
            Optional<PartitionLocks.Partition> partition = PartitionLocks.parse(lock.getString("lock"));
            partition
                    .map(PartitionLocks.Partition::group)
                    .or(() -> PartitionLocks.ofGroup(lock.getString("lock"), lock.getInteger("limit", 0)))
                    .ifPresent(group -> Documents.each(lock, "holders").forEach(lease -> {
                        BitSet running = groups.computeIfAbsent(group, first -> new TreeMap<>())
                                .computeIfAbsent(lease.getString("holder"), first -> new BitSet());
                        partition.ifPresent(one -> running.set(one.number()));
                    }));
        });
        return groups;
    }

    private static JsonObject document(PartitionLocks group, Map<String, BitSet> byHolder) {
        BitSet nowhere = new BitSet();
        nowhere.set(0, group.count());
        JsonArray holders = new JsonArray();
        byHolder.forEach((holder, running) -> {
            nowhere.andNot(running);
            holders.add(JsonObject.of("holder", holder, "partitions", array(running)));
        });
        return JsonObject.of(
                "name", group.name(), "count", group.count(), "holders", holders, "nowhere", array(nowhere));
    }

    private static JsonArray array(BitSet numbers) {
        return new JsonArray(numbers.stream().boxed().toList());
    }

    private void show(JsonObject response) {
        if (response.getJsonArray("groups").isEmpty()) {
            terminal.out().println("No participants, so nothing runs.");
            return;
        }
        TextTable table = new TextTable("NAME", "HOLDER", "SHARE", "PARTITIONS");
        Documents.each(response, "groups").forEach(group -> {
            BiConsumer<String, JsonArray> row = (holder, numbers) -> table.add(
                    group.getString("name"),
                    holder,
                    numbers.size() + " of " + group.getInteger("count"),
                    ranges(numbers));
            Documents.each(group, "holders")
                    .forEach(holder -> row.accept(Documents.holder(holder), holder.getJsonArray("partitions")));
            if (!group.getJsonArray("nowhere").isEmpty()) {
                row.accept("(nowhere)", group.getJsonArray("nowhere"));
            }
        });
        table.print(terminal.out());
    }

    private static String ranges(JsonArray numbers) {
        BitSet set = new BitSet();
        numbers.forEach(number -> set.set((Integer) number));
        return set.stream()
                .filter(first -> first == 0 || !set.get(first - 1))
                .mapToObj(first -> first + (set.get(first + 1) ? "-" + (set.nextClearBit(first) - 1) : ""))
                .collect(Collectors.joining(","));
    }
}
