package dev.carabiner;

import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The classes of each release but the first, oldest first. {@code
 * src/test/scripts/record-release.sh} records them.
 */
public enum ReleasedJar {
    SNAPSHOT_49E6137("49e6137", 3),
    SNAPSHOT_30CE912("30ce912", 4),
    V0_2_0("2afcf25b", 5),
    V0_3_0("716a5788", 6),
    V0_4_0("bda10b9b", 7),
    V0_5_0("7f34ba12", 7);

    public static final Path FOLDER =
            Path.of("src", "test", "resources", "releases").toAbsolutePath();

    private final String commit;
    private final int format;

    ReleasedJar(String commit, int format) {
        this.commit = commit;
        this.format = format;
    }

    /** Returns the latest release, and the earlier ones that have its format. */
    public static Stream<ReleasedJar> ofLatestFormat() {
        int latest = Stream.of(values()).mapToInt(ReleasedJar::format).max().orElseThrow();
        return Stream.of(values()).filter(jar -> jar.format == latest);
    }

    /** Returns the latest release that has this format. */
    public static ReleasedJar latestOf(int format) {
        return Stream.of(values())
                .filter(jar -> jar.format == format)
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    public Path path() {
        return FOLDER.resolve(commit + ".jar");
    }

    /** Returns the newest format of the release. */
    public int format() {
        return format;
    }
}
