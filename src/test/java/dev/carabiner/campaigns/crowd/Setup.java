package dev.carabiner.campaigns.crowd;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * What one run is made of.
 *
 * @param jar the product, for members and applications
 * @param logs where each process gets its working directory, with its output
 * @param directories where the members get their data directories
 */
record Setup(Case load, Path jar, Path logs, Path directories) {
    private static final double SCALE = Double.parseDouble(property("scale", "1"));

    static String property(String name, String otherwise) {
        return System.getProperty("carabiner.crowd." + name, otherwise);
    }

    static List<String> words(String property, String separator) {
        return Stream.of(property(property, "").split(separator, -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** Lets the load last for this long. A scaled-down run shortens the time too. */
    static void sustain(Duration time) throws InterruptedException {
        Thread.sleep((long) (time.toMillis() * Math.min(1, SCALE)));
    }

    int size() {
        return load.size(SCALE);
    }
}
