package dev.carabiner.spring;

import static java.time.DayOfWeek.FRIDAY;
import static java.time.DayOfWeek.MONDAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.util.ClassUtils;

/** One thing has one name, in all processes. */
final class NameTemplateTest {
    private static final Method METHOD = ClassUtils.getMethod(Locked.class, "run", Object.class);

    interface Locked {
        void run(Object thing);
    }

    record Key(Object part) {}

    record SortedKey(Set<String> parts) {
        @Override
        public String toString() {
            return new TreeSet<>(parts).toString();
        }
    }

    record Mail(String address) {}

    static class Plain {}

    /** Has no {@code toString}, but a hash code that it is given. */
    static class Hashed {
        private final int hash;

        Hashed(int hash) {
            this.hash = hash;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Hashed that && hash == that.hash;
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    static Stream<Object> unstable() {
        Runnable lambda = () -> {};
        return Stream.of(
                        new ProxyFactory(new Plain()).getProxy(),
                        new Key(new Plain()),
                        new Key(new Hashed(Hashed.class.hashCode())),
                        new Key(new byte[1]),
                        new Key(new String[1][1]),
                        new Key(lambda),
                        List.of(new Plain()),
                        new Key(new Plain() + "-3"),
                        new HashSet<>(List.of(new Key(MONDAY), new Key(FRIDAY))),
                        new Key(Optional.of(Set.of("a", "b"))),
                        Set.of("a", "b"),
                        Map.of("a", 1, "b", 2),
                        new HashSet<>(List.of(MONDAY, FRIDAY)),
                        new HashMap<>(Map.of(MONDAY, 1, FRIDAY, 2)),
                        Collections.unmodifiableSet(new HashSet<>(List.of(MONDAY, FRIDAY))),
                        List.of(Set.of("a", "b")),
                        Map.of("a", Set.of("b", "c")),
                        new Key(Set.of("a", "b")))
                .map(Arguments::of);
    }

    static Stream<Object> stable() {
        return Stream.of(
                        "java.lang.Object@1f",
                        7L,
                        MONDAY,
                        new Key(new Hashed(7)),
                        new Mail("ann.lee@cafe"),
                        new Mail("Ann.Lee@cafe.example"),
                        new Mail("[B@cafe.example]"),
                        new HashSet<>(List.of(new Key("a"), new Key("b"))),
                        new Mail("java.lang.Runnable@1f"),
                        Set.of("a"),
                        List.of(FRIDAY, MONDAY),
                        new ArrayList<>(Collections.singleton(null)),
                        new HashSet<>(List.of("a", "b")),
                        new LinkedHashSet<>(List.of(FRIDAY, MONDAY)),
                        Collections.unmodifiableSet(EnumSet.of(MONDAY, FRIDAY)),
                        new SortedKey(Set.of("a", "b")))
                .map(Arguments::of);
    }

    @ParameterizedTest
    @MethodSource("unstable")
    void textThatDiffersBetweenProcesses_isRefused(Object thing) {
        assertThatThrownBy(() -> fill("a/#{#thing}", thing))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("Locked.run: #thing: " + thing, "the same in all processes");
    }

    @ParameterizedTest
    @MethodSource("stable")
    void textThatIsTheSameInAllProcesses_staysAsItIs(Object thing) {
        assertThat(fill("a/#{#thing}", thing)).isEqualTo("a/" + thing);
    }

    @Test
    void textOfACaller_isNotLoadedAsAClass() {
        ClassLoader watched = new ClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) {
                throw new AssertionError("loaded " + name);
            }
        };

        assertThat(UnstableText.showsIdentity("Sku17@3", watched)).isFalse();
    }

    @Test
    void identityThatTheExpressionTurnsIntoText_isRefused() {
        assertThatThrownBy(() -> fill("#{#thing.toString()}", new Key(new Plain())))
                .hasMessageContaining("the same in all processes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "T(Math).abs(#thing)",
                "@keys.of(#thing)",
                "new String(#thing)",
                "#key(#thing)",
                "#thing = 1",
                "T(Math).abs(#thing) ?: 0"
            })
    void expressionThatCanNeverWork_isRefusedBeforeAnyCall(String expression) {
        assertThatThrownBy(() -> new NameTemplate("a/#{" + expression + "}", METHOD))
                .hasMessageContainingAll(expression, "pass it as an argument");
    }

    @Test
    void branchThatIsNeverTaken_staysAllowed() {
        assertThat(fill("#{#thing ?: T(java.util.UUID).randomUUID()}", "a")).isEqualTo("a");
    }

    /** The JDK is compiled without that flag. */
    @Test
    void nameOfAParameter_thatTheCompilerDropped_namesTheFlag() {
        Method method = ClassUtils.getMethod(Comparable.class, "compareTo", Object.class);

        assertThatThrownBy(() -> new NameTemplate("#{#other}", method)).hasMessageContainingAll("[#p0]", "-parameters");
    }

    private static String fill(String template, Object thing) {
        return new NameTemplate(template, METHOD).fill(new Object[] {thing});
    }
}
