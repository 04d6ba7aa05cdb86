package dev.carabiner.spring;

import static dev.carabiner.BlockingCall.assertFails;
import static java.lang.annotation.RetentionPolicy.RUNTIME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import java.lang.annotation.Retention;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.service.annotation.PostExchange;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;

/** No annotated method runs unlocked in silence, whatever has made its bean. */
@SuppressWarnings("try") // Some locks are only held, and never referenced.
@Tag("core")
@ExtendWith(SharedMembers.class)
final class BeanProxiesIT {
    private static final String LOCK = "proxies/job";

    private final ApplicationContextRunner runner;
    private final BlockingLocks locks;

    BeanProxiesIT(ThreeMembers members) {
        runner = Contexts.with(members);
        locks = members.member(0).locks().blocking();
    }

    @Retention(RUNTIME)
    @WithLock(value = LOCK, waitFor = "0s")
    @interface Exclusive {}

    public interface LockedJob extends Runnable {
        @Override
        @Exclusive
        @PostExchange("/job")
        void run();
    }

    static class Job implements Runnable {
        @Override
        @Exclusive
        public void run() {}
    }

    static class Base {
        public void run() {}
    }

    static class InheritingJob extends Base implements LockedJob {}

    static class JobFactory implements FactoryBean<Job> {
        @Override
        public Job getObject() {
            return new Job();
        }

        @Override
        public Class<?> getObjectType() {
            return Job.class;
        }
    }

    static class ScopedJobs {
        @Bean
        @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
        Job job() {
            return new Job();
        }
    }

    static class Functions {
        @Bean
        @Exclusive
        Runnable job() {
            return () -> {};
        }
    }

    @Exclusive
    static class OnTheClass {
        public void run() {}
    }

    @Exclusive
    static class OnBoth extends Job {}

    /** Hides each job in another {@code Runnable}, before any other post-processor sees it. */
    static class Wrapper implements BeanPostProcessor {
        @Override
        public Object postProcessBeforeInitialization(Object bean, String name) {
            return bean instanceof Job job ? new Thread(job) : bean;
        }
    }

    /** Hides each finished proxy behind one of another library. */
    static class LateWrapper implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            return bean instanceof Job job ? (LockedJob) job::run : bean;
        }
    }

    static Stream<Named<UnaryOperator<ApplicationContextRunner>>> beansThatTakeTheLock() {
        MethodInterceptor endsTheCall = call -> null;
        ProxyFactory repository = new ProxyFactory(new Thread());
        repository.setInterfaces(LockedJob.class);
        repository.addAdvice(endsTheCall);
        ProxyFactory gateway = new ProxyFactory(LockedJob.class, endsTheCall);
        gateway.addAdvice((MethodInterceptor) MethodInvocation::proceed);
        Object foreign = Proxy.newProxyInstance(
                LockedJob.class.getClassLoader(), new Class<?>[] {LockedJob.class}, (proxy, method, arguments) -> 0);
        return Stream.of(
                bean("a lambda", (LockedJob) () -> {}),
                bean("a proxy without a target", ProxyFactory.getProxy(LockedJob.class, endsTheCall)),
                bean("one whose first advisor makes the call, as a gateway's does", gateway.getProxy()),
                bean("a class that inherits the method from outside the interface", new InheritingJob()),
                bean("a proxy whose target lacks the interface, as a repository's does", repository.getProxy()),
                bean("a proxy of another library", foreign),
                Named.of(
                        "a wrapper of the proxy",
                        runner -> runner.withBean(LateWrapper.class).withBean("job", Job.class)),
                Named.of("the product of a factory", runner -> runner.withBean("job", JobFactory.class)),
                Named.of("a scoped proxy", runner -> runner.withUserConfiguration(ScopedJobs.class)));
    }

    static Stream<Named<UnaryOperator<ApplicationContextRunner>>> beansThatCannotTakeIt() {
        ProxyFactory frozen = new ProxyFactory(new Job());
        frozen.setFrozen(true);
        ProxyFactory opaque = new ProxyFactory(new Job());
        opaque.setOpaque(true);
        BeanFactoryPostProcessor needsTheJob = beans -> beans.getBean("job");
        return Stream.of(
                bean("a frozen proxy", frozen.getProxy()),
                bean("an opaque proxy", opaque.getProxy()),
                Named.of(
                        "a wrapped bean",
                        runner -> runner.withBean(Wrapper.class).withBean("job", Job.class)),
                Named.of(
                        "a bean from before the post-processors",
                        runner -> runner.withBean("job", Job.class)
                                .withBean(BeanFactoryPostProcessor.class, () -> needsTheJob)),
                Named.of(
                        "a registered object",
                        runner -> runner.withInitializer(
                                context -> context.getBeanFactory().registerSingleton("job", new Job()))));
    }

    private static Named<UnaryOperator<ApplicationContextRunner>> bean(String what, Object job) {
        return Named.of(what, runner -> runner.withBean("job", Runnable.class, () -> (Runnable) job));
    }

    @ParameterizedTest
    @MethodSource("beansThatTakeTheLock")
    void bean_waitsForARival(UnaryOperator<ApplicationContextRunner> withJob) {
        withJob.apply(runner).run(context -> {
            try (BlockingLease rival = locks.acquire(LOCK)) {
                assertFails("held", context.getBean("job", Runnable.class)::run);
            }
        });
    }

    @ParameterizedTest
    @MethodSource("beansThatCannotTakeIt")
    void beanWithoutTheAdvice_failsTheStart(UnaryOperator<ApplicationContextRunner> withJob) {
        withJob.apply(runner)
                .run(context ->
                        assertThat(context).getFailure().hasMessageContainingAll("Job.run: ", "bean job has no proxy"));
    }

    @Test
    void prototypeWithoutTheAdvice_isNeverHandedOut() {
        runner.withBean(Wrapper.class)
                .withBean("job", Job.class, Job::new, bean -> bean.setScope("prototype"))
                .run(context -> {
                    for (int i = 0; i < 2; i++) {
                        assertThatThrownBy(() -> context.getBean("job")).hasMessageContaining("bean job has no proxy");
                    }
                });
    }

    @Test
    void httpInterface_sendsItsRequestUnderTheLock() throws Exception {
        List<Boolean> heldAtRequests = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/job", request -> {
            heldAtRequests.add(Contexts.isHeld(locks, LOCK));
            request.sendResponseHeaders(204, -1);
        });
        server.start();
        try {
            RestClient client =
                    RestClient.create("http://127.0.0.1:" + server.getAddress().getPort());
            LockedJob job = HttpServiceProxyFactory.builderFor(RestClientAdapter.create(client))
                    .build()
                    .createClient(LockedJob.class);

            runner.withBean(LockedJob.class, () -> job)
                    .run(context -> context.getBean(LockedJob.class).run());
        } finally {
            server.stop(0);
        }

        assertThat(heldAtRequests).containsExactly(true);
    }

    @Test
    void beanMethod_failsTheStart() {
        runner.withUserConfiguration(Functions.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("Functions.job: ", "the method that does the work"));
    }

    @ParameterizedTest
    @ValueSource(classes = {OnTheClass.class, OnBoth.class})
    void annotationOnAClass_failsTheStart(Class<?> type) {
        runner.withBean(type)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll(type.getName() + ": ", "on each method"));
    }
}
