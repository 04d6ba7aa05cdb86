package dev.carabiner.api.dropin;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import java.io.Serializable;
import java.net.URI;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.pcollections.ConsPStack;

/** Tests which objects a shared map takes, on one member without a setting and one with it. */
final class SharedMapIT {
    /** An object of a library. */
    private static final Object STACK = ConsPStack.singleton("top");

    private static PlainMembers members;
    private static Vertx plain;
    private static Vertx generous;

    private enum State {
        PAID
    }

    private record Order(State state, Object detail) implements Serializable {}

    @BeforeAll
    static void start() throws Exception {
        members = new PlainMembers(2, Map.of());
        plain = members.start();
        generous = members.start(Map.of("cluster.serializable", "org.pcollections.*"));
    }

    @AfterAll
    static void stop() throws Exception {
        members.close();
    }

    private static AsyncMap<Object, Object> map(Vertx member, String name) {
        return await(member.sharedData().getAsyncMap(name));
    }

    @Test
    void get_classesOfTheApplicationAndValuesOfTheJdk_returnsWhatWasPut() {
        Order order = new Order(State.PAID, List.of(URI.create("urn:order:1"), new Timestamp(1)));

        await(map(generous, "own").put(State.PAID, order));

        assertThat(await(map(plain, "own").get(State.PAID))).isEqualTo(order);
        assertThat(await(map(plain, "own").entries())).isEqualTo(Map.of(State.PAID, order));
    }

    @Test
    void everyWrite_withAClassOfALibraryAnywhere_isRefusedAndChangesNothing() {
        AsyncMap<Object, Object> map = map(plain, "refused");
        await(map.put("key", "old"));

        for (Object unreadable : List.of(STACK, new Order(State.PAID, STACK), new ArrayList<>(List.of(STACK)))) {
            assertRefused("key", writes(map, unreadable, "new"));
            assertRefused("value", writes(map, "key", unreadable));
        }

        assertThat(await(map.entries())).isEqualTo(Map.of("key", "old"));
    }

    private static List<Supplier<Future<?>>> writes(AsyncMap<Object, Object> map, Object key, Object value) {
        return List.of(
                () -> map.put(key, value),
                () -> map.put(key, value, 60_000),
                () -> map.putIfAbsent(key, value),
                () -> map.putIfAbsent(key, value, 60_000),
                () -> map.replace(key, value),
                () -> map.replace(key, value, 60_000),
                () -> map.replaceIfPresent(key, "old", value),
                () -> map.replaceIfPresent(key, "old", value, 60_000));
    }

    private static void assertRefused(String field, List<Supplier<Future<?>>> writes) {
        for (Supplier<Future<?>> write : writes) {
            Future<?> written = write.get();
            assertThatThrownBy(() -> await(written))
                    .cause()
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith(field + ": org.pcollections.ConsPStack is not allowed")
                    .hasMessageContaining("cluster.serializable");
        }
    }

    @Test
    void put_withAPartThatIsNotSerializable_namesThePart() {
        assertThatThrownBy(() -> await(map(plain, "broken").put("key", new Order(State.PAID, new Object()))))
                .cause()
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageEndingWith("NotSerializableException: java.lang.Object");
    }

    @Test
    void get_aClassThatTheSettingNames_worksWhereItIsSetAndNamesItElsewhere() {
        await(map(generous, "named").put("key", STACK));

        assertThat(await(map(generous, "named").get("key"))).isEqualTo(STACK);
        assertThatThrownBy(() -> await(map(plain, "named").get("key"))).hasMessageContaining("cluster.serializable");
    }
}
