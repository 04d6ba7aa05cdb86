package dev.carabiner.sim.mutants;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds classes by their simple names, so that a move to another package changes no mutant. */
final class SourceTree {
    static final SourceTree MAIN = new SourceTree("main");
    static final SourceTree TESTS = new SourceTree("test");

    private final Path root;
    private final List<Path> files;

    private SourceTree(String kind) {
        root = Path.of(System.getProperty("basedir", "."), "src", kind, "java");
        try (Stream<Path> all = Files.walk(root)) {
            files = all.toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Returns the name of a class with its package. */
    String className(String type) {
        return root.relativize(file(type))
                .toString()
                .replaceFirst("\\.java$", "")
                .replace(File.separatorChar, '.');
    }

    String read(String type) {
        try {
            return Files.readString(file(type));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private Path file(String type) {
        Path end = Path.of(type.replace('.', '/') + ".java");
        List<Path> found = files.stream().filter(file -> file.endsWith(end)).toList();
        if (found.size() != 1) {
            throw new IllegalArgumentException(
                    type + ": " + found + " (expected: one file; if there are several, write package.Class)");
        }
        return found.get(0);
    }
}
