package dev.carabiner.internal.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.config.XmlConfigBuilder;
import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.settings.ParsedOptions;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Hazelcast configuration that an application wrote for the cluster manager of Vert.x. It is
 * found where that manager finds it, so that an application can change its cluster manager and
 * nothing else. If it were ignored, each host would become a cluster of its own, with its own
 * event bus and maps.
 *
 * @param url where the configuration was found
 */
record HazelcastFile(URL url, Config config) {
    private static final String PROPERTY = "vertx.hazelcast.config";
    private static final String RESOURCE = "cluster.xml";
    /** Vert.x brings one of its own, which applications can hide with theirs. */
    private static final String DEFAULT_RESOURCE = "default-cluster.xml";

    /** What that of Vert.x says, without comments, white space and the attributes of the root. */
    private static final String DEFAULT_OF_VERTX = """
            <network><join><multicast/></join></network>\
            <multimapname="__vertx.subs"><backup-count>1</backup-count>\
            <value-collection-type>SET</value-collection-type></multimap>\
            <mapname="__vertx.haInfo"><backup-count>1</backup-count></map>\
            <mapname="__vertx.nodeInfo"><backup-count>1</backup-count></map>""";

    private static final Pattern MEANINGLESS = Pattern.compile("(?s)<!--.*?-->|<\\?.*?\\?>|</?hazelcast\\b.*?>|\\s");

    private static final String IN_CLASS_PATH = "classpath:";

    /**
     * Returns what finds the configuration of the application later, as {@link #find} would on this
     * thread. Reads no file yet, and never throws.
     */
    static Supplier<Optional<HazelcastFile>> finder() {
        Optional<ClassLoader> loader = contextLoader();
        Optional<URL> usual = resource(RESOURCE, loader);
        return () -> find(Optional.ofNullable(System.getProperty(PROPERTY)), usual, loader);
    }

    /** Returns where the application has a configuration, without parsing it. */
    static Optional<String> location() {
        return Optional.ofNullable(System.getProperty(PROPERTY))
                .or(() -> resource(RESOURCE, contextLoader())
                        .or(() -> ownDefault(contextLoader()))
                        .map(URL::toString));
    }

    /**
     * Finds the configuration of the application; empty if it has none.
     *
     * @param property the value of {@code vertx.hazelcast.config}
     * @throws IllegalArgumentException if it cannot be used, or if the property names a file that
     *     does not exist. The manager of Vert.x would use another one instead
     */
    static Optional<HazelcastFile> find(Optional<String> property) {
        return find(property, resource(RESOURCE, contextLoader()), contextLoader());
    }

    private static Optional<HazelcastFile> find(
            Optional<String> property, Optional<URL> usual, Optional<ClassLoader> loader) {
        return property.map(location -> named(location, loader))
                .or(() -> usual)
                .or(() -> ownDefault(loader))
                .map(url -> new HazelcastFile(url, read(url)));
    }

    private static Optional<URL> ownDefault(Optional<ClassLoader> loader) {
        return resource(DEFAULT_RESOURCE, loader).filter(url -> !isOfVertx(url));
    }

    private static Optional<ClassLoader> contextLoader() {
        return Optional.ofNullable(Thread.currentThread().getContextClassLoader());
    }

    private static URL named(String location, Optional<ClassLoader> loader) {
        boolean inClassPath = location.startsWith(IN_CLASS_PATH);
        Optional<URL> url =
                inClassPath ? resource(location.substring(IN_CLASS_PATH.length()), loader) : file(Path.of(location));
        return url.orElseThrow(() -> new IllegalArgumentException(PROPERTY + ": " + location + " (expected: "
                + (inClassPath ? "a resource on the class path" : "a file that exists") + ")"));
    }

    private static Optional<URL> file(Path path) {
        try {
            return Files.isRegularFile(path) ? Optional.of(path.toUri().toURL()) : Optional.empty();
        } catch (MalformedURLException impossible) {
            throw new AssertionError("a file has a URL", impossible);
        }
    }

    private static Optional<URL> resource(String name, Optional<ClassLoader> first) {
        return Stream.of(first, Optional.ofNullable(HazelcastClusterManager.class.getClassLoader()))
                .flatMap(Optional::stream)
                .map(loader -> Optional.ofNullable(loader.getResource(name)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Goes by the content, because a shaded jar or a runtime image has both files in one place. */
    private static boolean isOfVertx(URL url) {
        try (InputStream in = url.openStream()) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return MEANINGLESS.matcher(text).replaceAll("").equals(DEFAULT_OF_VERTX);
        } catch (IOException unreadable) {
            throw unusable(url, unreadable);
        }
    }

    private static Config read(URL url) {
        try (InputStream in = url.openStream()) {
            return new XmlConfigBuilder(in).build();
        } catch (IOException | RuntimeException failure) {
            throw unusable(url, failure);
        }
    }

    private static IllegalArgumentException unusable(URL url, Exception failure) {
        return new IllegalArgumentException(
                url + ": " + firstLine(failure.getMessage()) + " (expected: a Hazelcast configuration in XML)",
                failure);
    }

    private static String firstLine(@Nullable String message) {
        return message == null ? "unreadable" : message.lines().findFirst().orElse("unreadable");
    }

    /**
     * Returns the settings with the number of CP members that the file names as
     * {@code cluster.raft}, unless they have their own.
     */
    ParsedOptions completed(ParsedOptions options) {
        int members = config.getCPSubsystemConfig().getCPMemberCount();
        if (members == 0 || options.isSet("cluster.raft")) {
            return options;
        }
        try {
            return options.with("cluster.raft", Integer.toString(members));
        } catch (InvalidOptionException other) {
            throw new IllegalArgumentException("cp-member-count in " + url + ": " + other.getMessage(), other);
        }
    }
}
