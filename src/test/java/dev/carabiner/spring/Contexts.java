package dev.carabiner.spring;

import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import dev.carabiner.ThreeMembers;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** Small contexts, with no auto-configuration but Carabiner's. */
final class Contexts {
    static final ApplicationContextRunner WITHOUT_CLIENT = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    CarabinerAutoConfiguration.class,
                    CarabinerAdaptersAutoConfiguration.class,
                    CarabinerLocksAutoConfiguration.class));

    static final ApplicationContextRunner WITH_MOCK = WITHOUT_CLIENT.withBean(BlockingLocks.class, Contexts::mockLocks);

    private Contexts() {}

    static ApplicationContextRunner with(ThreeMembers members) {
        return WITHOUT_CLIENT.withBean(BlockingLocks.class, members.member(0).locks()::blocking);
    }

    /** Starts a context that several tests share, with a client of these members. */
    static AnnotationConfigApplicationContext start(ThreeMembers members, Class<?>... beans) {
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        Map<String, Object> client = Map.of("carabiner.client.members", String.join(",", members.urls()));
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("client", client));
        context.register(beans);
        context.register(CarabinerAutoConfiguration.class, CarabinerLocksAutoConfiguration.class);
        context.refresh();
        return context;
    }

    /** Whether a rival is refused this lock. */
    static boolean isHeld(BlockingLocks locks, String name) {
        try {
            Optional<BlockingLease> rival = locks.tryAcquire(name);
            rival.ifPresent(BlockingLease::close);
            return rival.isEmpty();
        } catch (InterruptedException interrupt) {
            throw new AssertionError(interrupt);
        }
    }

    /** Returns locks whose methods return null, as those of a mock without stubs do. */
    static BlockingLocks mockLocks() {
        return (BlockingLocks) Proxy.newProxyInstance(
                Contexts.class.getClassLoader(),
                new Class<?>[] {BlockingLocks.class},
                (proxy, method, arguments) -> method.getName().equals("hashCode") ? (Object) 0 : null);
    }
}
