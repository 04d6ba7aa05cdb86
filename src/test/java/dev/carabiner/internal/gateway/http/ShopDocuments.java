package dev.carabiner.internal.gateway.http;

import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.RingHash;
import dev.carabiner.ring.RingMember;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * What the members of a made-up cluster answer to the dashboard: any number of members and locks.
 */
final class ShopDocuments {
    private ShopDocuments() {}

    static JsonObject cluster(String state, int survives) {
        JsonObject raft = new JsonObject()
                .put("mode", "3")
                .put("voters", new JsonArray().add("a").add("node-2").add("node-3"))
                .put(
                        "missing",
                        new JsonArray(
                                state.startsWith("lost") ? List.of("127.0.0.1:5902", "127.0.0.1:5903") : List.of()))
                .put("durable", new JsonArray())
                .put("required", 3)
                .put("survives", survives)
                .put("state", state);
        return new JsonObject()
                .put("cluster", "shop")
                .put("member", "a")
                .put("members", 3)
                .put("raft", raft)
                .put("version", "1");
    }

    static JsonObject members(int count) {
        JsonArray members = new JsonArray();
        IntStream.rangeClosed(1, count)
                .forEach(index -> members.add(new JsonObject()
                        .put("name", nameOfMember(index))
                        .put("id", "id-" + index)
                        .put("state", "active")
                        .put("weight", 1.0)
                        .put("address", "127.0.0.1:" + (5900 + index))
                        .put("http", "http://127.0.0." + index + ":8080")
                        .put("joined", "2026-11-23T02:05:11Z")));
        return new JsonObject().put("members", members).put("version", count);
    }

    static JsonObject membersNamed(String... names) {
        JsonObject list = members(names.length);
        for (int i = 0; i < names.length; i++) {
            list.getJsonArray("members").getJsonObject(i).put("name", names[i]);
        }
        return list;
    }

    /** The ring of so many members. Its version is their number. */
    static HashRing ring(int members, RingHash hash, int virtualNodes) {
        return HashRing.of(
                hash,
                virtualNodes,
                IntStream.rangeClosed(1, members)
                        .mapToObj(index -> RingMember.of(nameOfMember(index)))
                        .toList());
    }

    private static String nameOfMember(int index) {
        return index == 1 ? "a" : "node-" + index;
    }

    /** A page of {@code lock.list}. Locks are numbered from 1. */
    static JsonObject page(int locks, JsonObject args) {
        String after = args.getString("after", "lock/00000");
        int first = Integer.parseInt(after.substring(after.length() - 5)) + 1;
        String part = args.getString("contains", "").toLowerCase(Locale.ROOT);
        int last = Math.min(locks, first + (part.isEmpty() ? args.getInteger("count") : 8_192) - 1);
        JsonArray shown = new JsonArray();
        IntStream.rangeClosed(first, last)
                .filter(number -> nameOf(number).contains(part))
                .forEach(number -> shown.add(lock(number)));
        JsonObject page = new JsonObject().put("locks", shown);
        return last < locks ? page.put("next", nameOf(last)) : page;
    }

    private static String nameOf(int number) {
        return String.format("lock/%05d", number);
    }

    /** The response to {@code lock.get} for a lock of the list. */
    static JsonObject lockNamed(JsonObject args) {
        return lock(Integer.parseInt(args.getString("lock").substring("lock/".length())));
    }

    static JsonObject lock(int number) {
        JsonObject holder = new JsonObject()
                .put("holder", "holder " + number)
                .put("token", 1_000 + number)
                .put("permits", 1)
                .put("ttl", 30_000)
                .put("remaining", 20_000)
                .put("acquired", "2026-11-23T02:05:11Z")
                .put("renewals", 0)
                .put("metadata", new JsonObject());
        return new JsonObject()
                .put("lock", nameOf(number))
                .put("state", "held")
                .put("mode", "exclusive")
                .put("limit", 1)
                .put("newestToken", 1_000 + number)
                .put("holders", new JsonArray().add(holder))
                .put("waiters", new JsonArray())
                .put("waiting", 0)
                .put("owner", "a");
    }
}
