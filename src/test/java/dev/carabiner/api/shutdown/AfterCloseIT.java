package dev.carabiner.api.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.carabiner.AsyncLeaseSet;
import dev.carabiner.BlockingLeaseSet;
import dev.carabiner.Carabiner;
import dev.carabiner.Election;
import dev.carabiner.EntityContext;
import dev.carabiner.EntityOptions;
import dev.carabiner.EntityType;
import dev.carabiner.KeyedException;
import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.Locks;
import dev.carabiner.OperationFailure;
import dev.carabiner.PartitionHandler;
import dev.carabiner.ShardHandler;
import dev.carabiner.SingletonOptions;
import dev.carabiner.TypedEntities;
import dev.carabiner.TypedEntity;
import dev.carabiner.client.AsyncClient;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.cluster.ClusterSettings;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.config.CarabinerOptions;
import dev.carabiner.internal.ports.ManualRing;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Calls every public method after {@code close()} and after {@code vertx.close()}. It finds them by
 * reflection, and fails at a type that it has no object or argument for.
 */
final class AfterCloseIT {
    /** What a caller implements, what only carries a value, or what has no member. */
    private static final Set<String> PASSIVE = Set.of(
            "ShardHandler",
            "PartitionHandler",
            "Entity",
            "KeyedMessage",
            "BlockingLocks.Work",
            "EntityType",
            "EntityTester");

    private static final Pattern NEVER_FAILS =
            Pattern.compile(".*\\.(close|closed|cancel|withdraw|unregister|checkHealth)");
    private static final Pattern MAY_SUCCEED = Pattern.compile(".*\\.lost");

    /** These return the future that they returned before, whose context may have ended. */
    private static final Pattern EARLIER = Pattern.compile(".*\\.(granted|ready)");

    private final List<Object> objects = new ArrayList<>();
    private final Set<Class<?>> called = new HashSet<>();
    private final SoftAssertions softly = new SoftAssertions();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyMethod_afterTheEnd_neitherHangsNorThrowsInPlaceOfAFuture(boolean withVertx) throws Exception {
        CarabinerOptions options = new ClusterSettings(1, Map.of("http.port", "0")).nextMember(Map.of());
        Carabiner member = TestCluster.await(Carabiner.join(new VertxOptions(), options));
        Vertx vertx = Vertx.vertx();
        try (BlockingClient blocking = BlockingClient.connect(member.http())) {
            CarabinerClient client = TestCluster.await(CarabinerClient.connect(vertx, member.http()));
            use(client.locks(), client.election(name()));
            use(member.locks(), member.election(name()));
            useTypedEntities(member, client);
            useAndCloseAsyncClient(member.http());
            objects.addAll(List.of(
                    client,
                    client.onEvent((event, data) -> {}),
                    blocking,
                    member,
                    member.keyed(),
                    member.keyed().entities(name(), (key, lease) -> Future.failedFuture(key)),
                    member.ring(),
                    member.ring().onChange(change -> {}),
                    member.keyed().consumer(name(), message -> {}),
                    member.keyed().shards(name(), 1, stub(ShardHandler.class)),
                    member.deploySingleton(name(), () -> context -> Future.succeededFuture())));

            TestCluster.await(withVertx ? vertx.close() : client.close());
            TestCluster.await(withVertx ? member.vertx().close() : member.close());

            for (Class<?> type : activeTypes()) {
                objects.stream().filter(type::isInstance).forEach(object -> callAll(type, object));
            }
            softly.assertThat(called).containsAll(activeTypes());
            softly.assertAll();
        } finally {
            TestCluster.await(Future.join(vertx.close(), member.close()).<Void>mapEmpty());
        }
    }

    private void use(Locks locks, Election election) throws InterruptedException {
        LockOptions patient = LockOptions.defaults().waitingForEver();
        Lease lease = TestCluster.await(locks.acquire(name(), patient));
        assertThat(lease.lost().isComplete()).isFalse();
        objects.addAll(List.of(
                locks,
                lease,
                locks.request(lease.lock(), patient),
                TestCluster.await(locks.acquireAll(List.of("name"), patient.shared())),
                locks.semaphore(name(), 2),
                locks.readWrite(name()),
                locks.partitions(name(), 2, stub(PartitionHandler.class)),
                election,
                election.observe(leader -> {}),
                TestCluster.await(election.campaign("me")),
                locks.blocking(),
                locks.blocking().asLock(name())));
        // Open, they would delay the end by 10 s.
        try (BlockingLeaseSet set = locks.blocking().acquireAll(List.of("name"), patient.shared())) {
            objects.addAll(List.of(set, set.get("name")));
        }
    }

    private void useTypedEntities(Carabiner member, CarabinerClient client) {
        EntityType<String, String> type = entityType();
        Promise<EntityContext> loaded = Promise.promise();
        TypedEntities<String, String> hosted = member.keyed()
                .entities(type, EntityOptions.defaults().withPartitions(1), context -> {
                    loaded.tryComplete(context);
                    return Future.<TypedEntity<String, String>>succeededFuture(Future::succeededFuture);
                });
        assertThat(TestCluster.await(hosted.request("key", "echo"))).isEqualTo("echo");
        objects.addAll(List.of(hosted, client.entities(type), loaded.future().result()));
    }

    private void useAndCloseAsyncClient(String url) {
        AsyncClient client = await(AsyncClient.connect(ClientOptions.of(url), Runnable::run));
        AsyncLeaseSet set = await(client.acquireAll(
                List.of("name"), LockOptions.defaults().waitingForEver().shared()));
        objects.addAll(List.of(client, set, set.get("name")));
        await(set.release());
        await(client.close());
    }

    @CanIgnoreReturnValue
    private static <T> T await(CompletionStage<T> stage) {
        return TestCluster.await(Future.fromCompletionStage(stage));
    }

    private static EntityType<String, String> entityType() {
        return EntityType.of(name(), String.class, String.class);
    }

    private static String name() {
        return UUID.randomUUID().toString();
    }

    private static List<Class<?>> activeTypes() {
        return new ClassFileImporter()
                        .withImportOption(file ->
                                file.matches(Pattern.compile(".*(/classes|\\.jar!)/dev/carabiner/(client/)?[^/]*")))
                        .importPackages("dev.carabiner")
                        .stream()
                        .<Class<?>>map(JavaClass::reflect)
                        .filter(type -> Stream.<Class<?>>iterate(type, outer -> outer != null, Class::getEnclosingClass)
                                .allMatch(outer -> Modifier.isPublic(outer.getModifiers())))
                        .filter(type -> !type.isEnum() && !Throwable.class.isAssignableFrom(type))
                        .filter(type -> !type.isRecord()
                                || Stream.of(type.getMethods())
                                        .anyMatch(method -> method.getReturnType() == Future.class))
                        .filter(type -> PASSIVE.stream().noneMatch(String.valueOf(type.getCanonicalName())::endsWith))
                        .toList();
    }

    private void callAll(Class<?> type, Object object) {
        called.add(type);
        Method[] methods = type.getMethods();
        Arrays.sort(
                methods, Comparator.comparing(method -> method.getName().equals("close"))); // It may mend the others.
        for (Method method : methods) {
            if (method.getDeclaringClass() != Object.class && !Modifier.isStatic(method.getModifiers())) {
                String name = type.getSimpleName() + "." + method.getName();
                Object[] arguments = Stream.of(method.getParameterTypes())
                        .map(parameter -> name.endsWith(".get") ? "name" : argument(parameter))
                        .toArray();
                softly.assertThatCode(() -> call(name, method, object, arguments))
                        .as(name)
                        .doesNotThrowAnyException();
            }
        }
    }

    private static void call(String name, Method method, Object object, Object[] arguments) throws Throwable {
        try {
            Object result = method.invoke(object, arguments);
            if (result instanceof Future<?> future) {
                check(name, future);
            } else if (result instanceof CompletionStage<?> stage
                    && !MAY_SUCCEED.matcher(name).matches()) {
                check(name, Future.fromCompletionStage(stage));
            }
        } catch (InvocationTargetException thrown) {
            boolean mayThrow = name.matches("(Blocking|LeasedLock).*|Partitions.awaitReady")
                    && !NEVER_FAILS.matcher(name).matches();
            if (!mayThrow) {
                throw thrown.getCause();
            }
            assertThat(thrown.getCause())
                    .isInstanceOfAny(
                            LockException.class,
                            KeyedException.class,
                            IllegalMonitorStateException.class,
                            UnsupportedOperationException.class);
        }
    }

    private static void check(String name, Future<?> future) throws Exception {
        if (name.equals("Carabiner.stopped")) {
            assertThat(future.isComplete())
                    .as("only for a member that cannot continue")
                    .isFalse();
            return;
        }
        if (EARLIER.matcher(name).matches()) {
            TestCluster.awaitUntil(name, future::isComplete);
            return;
        }
        boolean succeeded = future.toCompletionStage()
                .handle((result, failure) -> failure == null)
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
        if (NEVER_FAILS.matcher(name).matches()) {
            assertThat(future.cause()).isNull();
        } else if (!succeeded || !MAY_SUCCEED.matcher(name).matches()) {
            assertThat(future.cause())
                    .isInstanceOfAny(
                            LockException.class,
                            OperationFailure.class,
                            KeyedException.class,
                            IllegalStateException.class);
        }
    }

    private static Object argument(Class<?> type) {
        if (type == int.class || type == long.class) {
            return 1;
        }
        return Stream.of(
                        name(),
                        List.of(name()),
                        Duration.ofSeconds(1),
                        TimeUnit.SECONDS,
                        LockOptions.defaults().waitingForEver(),
                        SingletonOptions.defaults(),
                        EntityOptions.defaults(),
                        entityType(),
                        ManualRing.viewOf(1, List.of("other"), List.of())
                                .members()
                                .getFirst(),
                        new DeliveryOptions(),
                        new JsonObject())
                .filter(type::isInstance)
                .map(Object.class::cast)
                .findFirst()
                .orElseGet(() -> stub(type));
    }

    private static <T> T stub(Class<T> callback) {
        return callback.cast(Proxy.newProxyInstance(
                AfterCloseIT.class.getClassLoader(),
                new Class<?>[] {callback},
                (proxy, method, arguments) -> Future.succeededFuture()));
    }
}
