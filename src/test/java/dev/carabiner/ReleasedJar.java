package dev.carabiner;

import java.nio.file.Path;
import java.util.Optional;

/** The runnable {@code carabiner.jar} of another release, which {@code -Dcarabiner.release=PATH} names. */
public final class ReleasedJar {
    private ReleasedJar() {}

    /** Empty without the property. A campaign then takes this build in its place. */
    public static Optional<Path> path() {
        return Optional.ofNullable(System.getProperty("carabiner.release"))
                .map(path -> Path.of(path).toAbsolutePath());
    }
}
