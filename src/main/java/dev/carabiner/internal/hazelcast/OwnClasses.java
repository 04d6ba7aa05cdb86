package dev.carabiner.internal.hazelcast;

import java.lang.StackWalker.Option;
import java.lang.StackWalker.StackFrame;
import java.net.URL;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;

/**
 * Tells the classes of the application from those of its libraries. It starts from a few known
 * ones: the main class, the class that made the cluster manager, and verticles. A class is the
 * application's if it is
 *
 * <ul>
 *   <li>in the package of a known class, or below it, or
 *   <li>in the same jar or directory as a known class, and has the same domain ({@code com.acme}).
 *       That also holds in the unnamed package, which has no name to go by.
 * </ul>
 *
 * <p>The jar alone would not do, because a shaded jar has the libraries too. Thread-safe.
 */
final class OwnClasses {
    /** What launches applications, builds their objects, or brings verticles. */
    private static final List<String> FRAMEWORKS = List.of(
            "clojure",
            "com.google",
            "com.hazelcast",
            "com.intellij",
            "groovy",
            "io.micronaut",
            "io.netty",
            "io.quarkus",
            "io.reactivex",
            "io.smallrye",
            "io.vertx",
            "kotlin",
            "kotlinx",
            "org.apache",
            "org.codehaus",
            "org.eclipse",
            "org.gradle",
            "org.jboss",
            "org.junit",
            "org.springframework",
            "org.testng",
            "picocli",
            "reactor",
            "scala",
            "worker.org.gradle");

    /** Parts of a package name that many owners share, as do those of two letters: {@code uk.co}. */
    private static final Set<String> SHARED_PARTS =
            Set.of("biz", "com", "dev", "edu", "github", "gitlab", "gov", "info", "net", "org", "sourceforge");

    private final Set<Class<?>> known = new CopyOnWriteArraySet<>();

    /** These count too, but a wrong guess must not keep the application from becoming known. */
    private final Set<Class<?>> guessed = new CopyOnWriteArraySet<>();

    /** Starts from the classes that are calling Carabiner on this thread. */
    static OwnClasses ofCaller() {
        // Hidden frames, because a reference to a constructor has no other.
        List<StackFrame> callers = StackWalker.getInstance(
                        Set.of(Option.RETAIN_CLASS_REFERENCE, Option.SHOW_HIDDEN_FRAMES))
                .walk(frames -> frames.filter(frame -> !isOfCarabiner(frame.getDeclaringClass()))
                        .toList());
        OwnClasses own = new OwnClasses();
        callers.stream()
                .filter(frame -> frame.getMethodName().equals("main") && !isOfFramework(frame.getDeclaringClass()))
                .findFirst()
                .ifPresent(main -> own.consider(main.getDeclaringClass()));
        callers.stream().findFirst().ifPresent(maker -> own.consider(maker.getDeclaringClass()));
        return own;
    }

    /** Takes this class as known, unless it seems to be a library's. */
    void consider(Class<?> type) {
        consider(type, known);
    }

    private static void consider(Class<?> type, Set<Class<?>> known) {
        if (known.contains(type) || isOfFramework(type)) {
            return;
        }
        boolean inDirectory = source(type).startsWith("file:") && source(type).endsWith("/");
        if (known.isEmpty() || inDirectory || known.stream().anyMatch(other -> areRelated(type, other))) {
            known.add(type);
        }
    }

    /**
     * If no class is known, takes the nearest caller outside the frameworks as the application's.
     * None is known when the launcher of Vert.x is the main class and the caller is no verticle.
     */
    void guess() {
        if (known.isEmpty()) {
            StackWalker.getInstance(Option.RETAIN_CLASS_REFERENCE)
                    .walk(frames -> frames.map(StackFrame::getDeclaringClass)
                            .filter(type -> !isOfFramework(type))
                            .findFirst())
                    .ifPresent(caller -> consider(caller, guessed));
        }
    }

    boolean contains(String className) {
        return !isInFramework(className)
                && Stream.concat(known.stream(), guessed.stream()).anyMatch(type -> isNear(className, type));
    }

    /** Returns the loader of the application's classes, if that is a child of this one. */
    Optional<ClassLoader> loaderBelow(ClassLoader parent) {
        return known.stream()
                .map(Class::getClassLoader)
                .filter(loader -> Stream.iterate(loader.getParent(), above -> above != null, ClassLoader::getParent)
                        .anyMatch(parent::equals))
                .findFirst();
    }

    private static boolean areRelated(Class<?> one, Class<?> other) {
        Optional<String> domain = domain(one.getPackageName());
        boolean shaded = source(one).equals(source(OwnClasses.class));
        return (domain.isPresent() && domain.equals(domain(other.getPackageName())))
                || (!shaded && source(one).equals(source(other)));
    }

    private static boolean isNear(String className, Class<?> type) {
        String home = type.getPackageName();
        String its = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        Optional<String> domain = domain(home);
        if (domain.isPresent() && home.contains(".") && isWithin(its, home)) {
            return true;
        }
        return (its.equals(home) || domain.filter(name -> isWithin(its, name)).isPresent())
                && isFromTheSourceOf(className, type);
    }

    private static boolean isFromTheSourceOf(String className, Class<?> type) {
        try {
            // Does not initialize the class, so none of its code runs.
            return source(Class.forName(className, false, type.getClassLoader()))
                    .equals(source(type));
        } catch (ClassNotFoundException | LinkageError absent) {
            return false;
        }
    }

    /**
     * Returns the beginning of a package name that has one owner: {@code com.acme},
     * {@code io.github.ann} or {@code shop}. Empty for {@code com}, and for the unnamed package.
     */
    static Optional<String> domain(String packageName) {
        List<String> parts = List.of(packageName.split("\\.", -1));
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i).length() > 2 && !SHARED_PARTS.contains(parts.get(i))) {
                return Optional.of(String.join(".", parts.subList(0, i + 1)));
            }
        }
        return Optional.empty();
    }

    private static boolean isOfFramework(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        String module = String.valueOf(type.getModule().getName());
        return loader == null
                || module.startsWith("java.")
                || module.startsWith("jdk.")
                || type.getName().startsWith("jdk.")
                || isOfCarabiner(type)
                || isInFramework(type.getName());
    }

    private static boolean isInFramework(String className) {
        return FRAMEWORKS.stream().anyMatch(name -> isWithin(className, name));
    }

    private static boolean isOfCarabiner(Class<?> type) {
        return isWithin(type.getName(), "dev.carabiner") && source(type).equals(source(OwnClasses.class));
    }

    /** Whether the name is that of this package or class, or of something inside it. */
    static boolean isWithin(String name, String outer) {
        return name.equals(outer) || name.startsWith(outer + ".");
    }

    /** The jar or directory of a class, as text: comparing URLs would resolve host names. */
    private static String source(Class<?> type) {
        return Optional.ofNullable(type.getProtectionDomain().getCodeSource())
                .map(CodeSource::getLocation)
                .map(URL::toExternalForm)
                .orElse("");
    }
}
