package dev.carabiner.spring;

import static dev.carabiner.spring.Contexts.WITHOUT_CLIENT;
import static dev.carabiner.spring.Contexts.WITH_MOCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.PostConstruct;
import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.cache.annotation.CacheRemove;
import kotlin.coroutines.Continuation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.framework.autoproxy.AbstractAutoProxyCreator;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.http.ResponseEntity;
import org.springframework.retry.annotation.EnableRetry;
import org.springframework.retry.annotation.Retryable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

/** No annotated method runs unlocked in silence. */
final class StartTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Private       | private
            Static        | static
            Final         | final
            Initializing  | lifecycle callback
            Listening     | @Async too
            Suspending    | suspends
            Publishing    | returns Publisher
            Deferring     | returns CompletableFuture
            Streaming     | returns Stream, which runs after the unlock
            Supplying     | returns Supplier, which runs after the unlock
            Responding    | returns Stream, which runs after the unlock
            WithJCache    | JCache
            WithoutId     | a java.math.BigDecimal (expected: an id
            Mistyped      | expressions on [#id, #p0]
            WithoutBraces | around each argument
            Concatenating | would turn a null into text
            WithoutUnit   | waitFor: 5
            """)
    void methodThatCannotWork_failsTheStart_evenOfALazyBean(String name, String reason) throws Exception {
        Class<?> type = Class.forName(StartTest.class.getName() + "$" + name);
        for (boolean lazy : List.of(false, true)) {
            WITH_MOCK
                    .withBean(type, null, bean -> bean.setLazyInit(lazy))
                    .run(context -> assertThat(context).getFailure().hasMessageContainingAll(name + ".run: ", reason));
        }
    }

    @Test
    void noClient_failsTheStart() {
        WITHOUT_CLIENT
                .withBean(Plain.class)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("no client"));
    }

    @Test
    void retryInsideTheTransaction_failsTheStart() {
        WITH_MOCK
                .withUserConfiguration(WrongOrder.class)
                .withBean(Plain.class)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("runs inside the transaction"));
    }

    @Test
    void beanThatIsCreatedBeforeTheProxies_failsTheStart() {
        WITH_MOCK
                .withBean("plain", Plain.class)
                .withBean(Early.class, Early::new, bean -> bean.setDependsOn("plain"))
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("too early"));
    }

    @Test
    void call_withAnUnstubbedMock_namesTheStub_alsoThroughACircularReference() {
        WITH_MOCK
                .withAllowCircularReferences(true)
                .withBean(Circular.class)
                .run(context -> assertThatThrownBy(context.getBean(Circular.class)::runOnSelf)
                        .hasMessageStartingWith("BlockingLocks.asLock(name, options): null"));
    }

    @Test
    void methodThatSpringCallsWithoutItsProxy_failsTheStart() {
        WITH_MOCK
                .withBean(Plain.class, Plain::new, bean -> bean.setInitMethodName("run"))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("lifecycle callback"));
        WITH_MOCK
                .withAllowCircularReferences(true)
                .withBean(CircularJob.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("@Scheduled in a bean with a circular"));
    }

    @Test
    void applicationWithoutTheAnnotation_getsNoProxy() {
        WITHOUT_CLIENT.run(
                context -> assertThat(context.getBeansOfType(Object.class).values())
                        .noneMatch(bean -> AopUtils.isAopProxy(bean) || bean instanceof AbstractAutoProxyCreator));
    }

    @EnableRetry
    @EnableTransactionManagement(order = 0)
    static class WrongOrder {}

    static class Early implements BeanPostProcessor, Ordered {
        @Override
        public int getOrder() {
            return 0;
        }
    }

    static class Plain {
        @Retryable
        @Transactional
        @WithLock(value = "a", waitFor = "0s")
        public void run() {}
    }

    static class Circular extends Plain {
        @Autowired
        Circular self;

        public void runOnSelf() {
            self.run();
        }
    }

    static class CircularJob extends Circular {
        @Override
        @Scheduled(fixedDelay = 1_000)
        public void run() {}
    }

    static class Listening {
        @TransactionalEventListener
        @WithLock(value = "a", waitFor = "0s")
        void run(String event) {}
    }

    static class Private {
        @SuppressWarnings("UnusedMethod")
        @WithLock(value = "a", waitFor = "0s")
        private void run() {}
    }

    static class Static {
        @WithLock(value = "a", waitFor = "0s")
        static void run() {}
    }

    static class Final {
        @WithLock(value = "a", waitFor = "0s")
        final void run() {}
    }

    static class Initializing {
        @WithLock(value = "a", waitFor = "0s")
        @PostConstruct
        void run() {}
    }

    static class Suspending {
        @WithLock(value = "a", waitFor = "0s")
        void run(Continuation rest) {}
    }

    static class Publishing {
        @WithLock(value = "a", waitFor = "0s")
        Flow.Publisher<String> run() {
            return subscriber -> {};
        }
    }

    static class Deferring {
        @WithLock(value = "a", waitFor = "0s")
        CompletableFuture<String> run() {
            return new CompletableFuture<>();
        }
    }

    static class Streaming {
        @WithLock(value = "a", waitFor = "0s")
        Stream<String> run() {
            return Stream.empty();
        }
    }

    static class Supplying {
        @WithLock(value = "a", waitFor = "0s")
        Supplier<String> run() {
            return String::new;
        }
    }

    static class Responding {
        @WithLock(value = "a", waitFor = "0s")
        ResponseEntity<Stream<String>> run() {
            return ResponseEntity.ok(Stream.empty());
        }
    }

    static class WithJCache {
        @CacheRemove
        @WithLock(value = "a", waitFor = "0s")
        void run() {}
    }

    static class WithoutId {
        @WithLock(value = "a/#{#price}", waitFor = "0s")
        void run(BigDecimal price) {}
    }

    static class Mistyped {
        @WithLock(value = "a/#{#di}", waitFor = "0s")
        void run(String id) {}
    }

    static class WithoutBraces {
        @WithLock(value = "a/#id", waitFor = "0s")
        void run(String id) {}
    }

    static class Concatenating {
        @WithLock(value = "#{'a/' + #id}", waitFor = "0s")
        void run(String id) {}
    }

    static class WithoutUnit {
        @WithLock(value = "a", waitFor = "5")
        void run() {}
    }
}
