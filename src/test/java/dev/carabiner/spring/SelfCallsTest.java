package dev.carabiner.spring;

import static dev.carabiner.spring.Contexts.WITH_MOCK;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.PostConstruct;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.convert.converter.Converter;

/** A call on {@code this} passes no proxy. Each bean below is named after its call of {@code bill}. */
final class SelfCallsTest {
    @ParameterizedTest
    @ValueSource(
            classes = {
                Direct.class,
                InALambda.class,
                ByReference.class,
                InAnInnerClass.class,
                InACatchBlock.class,
                WithComputedArguments.class,
                ThroughAVariable.class,
                ThroughAPrivateMethod.class,
                ThroughAStaticMethod.class,
                OnSuper.class,
                InTheConstructor.class,
                InAPrivateCallback.class,
                InADefaultMethod.class,
                ThroughABridge.class,
                UnderAnotherLock.class,
                ForAnotherId.class,
                ForEachParent.class,
                OnAnExecutor.class,
                OnAThread.class
            })
    void callOnThis_failsTheStart(Class<?> type) {
        WITH_MOCK
                .withBean(type)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll(".bill: ", " calls it on this", "a call from another bean"));
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                OnAProxy.class,
                OnAProxyIfThereIsOne.class,
                UnderTheSameLock.class,
                Overriding.class,
                Converting.class,
                Boxing.class
            })
    void callThatHasItsLock_starts(Class<?> type) {
        WITH_MOCK.withBean(type).run(context -> assertThat(context).hasNotFailed());
    }

    static class Billing {
        @WithLock(value = "orders/#{#id}", waitFor = "0s")
        public void bill(long amount, String id) {}
    }

    static class Direct extends Billing {
        void run() {
            bill(1, "a");
        }
    }

    static class InALambda extends Billing {
        void run(List<String> ids) {
            ids.forEach(id -> bill(1, id));
        }
    }

    static class ByReference {
        @WithLock(value = "orders/#{#id}", waitFor = "0s")
        public void bill(String id) {}

        void run(List<String> ids) {
            ids.forEach(this::bill);
        }
    }

    static class InAnInnerClass extends Billing {
        Consumer<String> run() {
            return new Consumer<>() {
                @Override
                public void accept(String id) {
                    bill(1, id);
                }
            };
        }
    }

    static class InACatchBlock extends Billing {
        void run(Runnable work) {
            try {
                work.run();
            } catch (IllegalStateException failed) {
                bill(1, failed.toString());
            }
        }
    }

    static class WithComputedArguments extends Billing {
        private final long[] totals = {0};
        private long calls;

        void run(int kind, double price) {
            bill(
                    price > 0 ? totals[0]++ << kind : (long) -price + calls++,
                    switch (kind) {
                        case 1 -> "a" + price;
                        case 2 -> throw new IllegalStateException();
                        default -> new String[] {"b"}[0];
                    });
        }
    }

    static class ThroughAVariable extends Billing {
        void run() {
            Billing billing = this;
            billing.bill(1, "a");
        }
    }

    static class ThroughAPrivateMethod extends Billing {
        void run() {
            help();
        }

        private void help() {
            bill(1, "a");
        }
    }

    static class ThroughAStaticMethod extends Billing {
        void run() {
            help(1, this);
        }

        static void help(long amount, Billing billing) {
            billing.bill(amount, "a");
        }
    }

    static class OnSuper extends Billing {
        void run() {
            super.bill(1, "a");
        }
    }

    static class InTheConstructor extends Billing {
        InTheConstructor() {
            bill(1, "a");
        }
    }

    static class InAPrivateCallback extends Billing {
        @SuppressWarnings("UnusedMethod")
        @PostConstruct
        private void run() {
            bill(1, "a");
        }
    }

    interface Bills<T> {
        void bill(long amount, T id);

        default void run(T id) {
            bill(1, id);
        }
    }

    interface BillsByString {
        void bill(long amount, String id);

        default void run() {
            bill(1, "a");
        }
    }

    static class InADefaultMethod extends Billing implements BillsByString {}

    static class ThroughABridge implements Bills<String> {
        @Override
        @WithLock(value = "orders/#{#id}", waitFor = "0s")
        public void bill(long amount, String id) {}
    }

    static class UnderAnotherLock extends Billing {
        @WithLock(value = "users/#{#id}", waitFor = "0s")
        void run(String id) {
            bill(1, id);
        }
    }

    static class ForAnotherId extends Billing {
        @WithLock(value = "orders/#{#id}", waitFor = "0s")
        void run(String id, String other) {
            bill(1, id);
            bill(1, other);
        }
    }

    static class ForEachParent extends Billing {
        @WithLock(value = "orders/#{#id}", waitFor = "0s")
        void run(String id) {
            for (String each = id; !each.isEmpty(); each = each.substring(1)) {
                bill(1, each);
            }
        }
    }

    static class OnAnExecutor extends Billing {
        @WithLock(value = "orders/#{#id}", waitFor = "0s")
        void run(String id, Executor executor) {
            executor.execute(() -> bill(1, id));
        }
    }

    static class OnAThread extends Billing {
        @WithLock(value = "orders/#{#id}", waitFor = "0s")
        void run(String id) {
            Thread.ofVirtual().start(() -> bill(1, id));
        }
    }

    static class Converting implements Converter<String, String> {
        @Override
        @WithLock(value = "orders/#{#id}", waitFor = "0s")
        public String convert(String id) {
            return id;
        }
    }

    static class Boxing {
        @WithLock(value = "orders/#{#id}", waitFor = "0s")
        void bill(Long id) {}

        @WithLock(value = "orders/#{#id}", waitFor = "0s")
        void run(long id) {
            bill(id);
        }
    }

    static class OnAProxy extends Billing {
        Billing self = new Billing();

        void run(List<String> ids) {
            self.bill(hashCode(), toString());
            ids.forEach(id -> self.bill(1, id));
            help(self);
        }

        private static void help(Billing billing) {
            billing.bill(1, "a");
        }
    }

    static class OnAProxyIfThereIsOne extends Billing {
        void run(@Nullable Billing self) {
            (self != null ? self : this).bill(1, "a");
        }
    }

    static class UnderTheSameLock extends Billing {
        @WithLock(value = "orders/#{#order}", waitFor = "1s")
        void run(String order, List<Long> amounts) {
            bill(1, order);
            amounts.forEach(amount -> help(order, amount));
        }

        private void help(String id, long amount) {
            bill(amount, id);
        }
    }

    static class Overriding extends Billing implements Consumer<String> {
        @Override
        public void bill(long amount, String id) {
            super.bill(2 * amount, id);
        }

        @Override
        @WithLock(value = "orders/#{#id}", waitFor = "0s")
        public void accept(String id) {}
    }
}
