package dev.carabiner.internal.hazelcast;

import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.Config;
import com.hazelcast.config.JavaSerializationFilterConfig;
import java.util.List;
import java.util.Optional;

/**
 * The classes that may arrive as Java serialization: those of Hazelcast, Vert.x and the
 * application, values of the JDK, and what {@code cluster.serializable} names. Any process that
 * reaches the port of Hazelcast can send them, so other libraries stay out. Thread-safe.
 */
final class ReadableClasses extends ClassFilter {
    private final List<String> named;
    private final OwnClasses own;

    private ReadableClasses(List<String> named, OwnClasses own) {
        this.named = named.stream().map(ReadableClasses::dotted).toList();
        this.own = own;
        // Hazelcast takes a list without entries as no filter. Elements of arrays are checked singly.
        addPrefixes("com.hazelcast.", "io.vertx.", "[");
    }

    /** @param named the packages and classes of {@code cluster.serializable} */
    static void restrict(Config config, List<String> named, OwnClasses own) {
        // The default list has every java package, and with it the known gadget chains.
        config.getSerializationConfig()
                .setJavaSerializationFilterConfig(new JavaSerializationFilterConfig()
                        .setDefaultsDisabled(true)
                        .setWhitelist(new ReadableClasses(named, own)));
        // For a program that is run from its source file, or by a launcher with a loader of its own.
        own.loaderBelow(Config.class.getClassLoader()).ifPresent(config::setClassLoader);
    }

    /** Returns the filter of this configuration; empty if the application has configured another, or none. */
    static Optional<ReadableClasses> of(Config config) {
        return Optional.ofNullable(config.getSerializationConfig().getJavaSerializationFilterConfig())
                .map(JavaSerializationFilterConfig::getWhitelist)
                .filter(ReadableClasses.class::isInstance)
                .map(ReadableClasses.class::cast);
    }

    OwnClasses own() {
        return own;
    }

    /**
     * Never returns false. Hazelcast would throw the same exception then, but could not name the setting.
     *
     * @throws SecurityException if the class is not one of these
     */
    @Override
    public boolean isListed(String className) {
        if ((super.isListed(className) && !className.startsWith("com.hazelcast.shaded."))
                || JdkValues.contains(className)
                || isNamed(className)
                || own.contains(className)) {
            return true;
        }
        throw new SecurityException(className + " is not allowed in a shared map (expected: a class of the application,"
                + " a value class of the JDK, or a class or package that cluster.serializable names)");
    }

    private boolean isNamed(String className) {
        String name = dotted(className);
        return named.stream().anyMatch(outer -> OwnClasses.isWithin(name, outer));
    }

    /** People write a nested class either way. */
    private static String dotted(String className) {
        return className.replace('$', '.');
    }
}
