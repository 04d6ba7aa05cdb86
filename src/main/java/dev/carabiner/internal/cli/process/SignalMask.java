package dev.carabiner.internal.cli.process;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lets commands receive QUIT. All threads of a JVM but one block this signal, and a command
 * inherits what the thread blocks that starts it. Java cannot change that; {@code env} of the GNU
 * core utilities can, from version 8.31 on. Without it, the signal stays blocked.
 */
final class SignalMask {
    private static final List<String> CLEARING = List.of("env", "--default-signal=QUIT");

    private SignalMask() {}

    /** Returns the words of a command that unblocks QUIT, and then becomes the given one. */
    static List<String> cleared(List<String> words) throws InterruptedException {
        // Skip env if the program's name has an equals sign, which env would take for a variable.
        // Skip it for a missing program too, so that this process reports the error.
        boolean fits = !words.get(0).contains("=") && isProgram(words.get(0));
        return fits && !Signals.isIgnored("INT") && canClear()
                ? Stream.of(CLEARING, List.of("--"), words)
                        .flatMap(List::stream)
                        .toList()
                : words;
    }

    private static boolean isProgram(String name) {
        return name.contains("/")
                ? isProgram(new File(name))
                : Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                        .anyMatch(folder -> isProgram(new File(folder, name)));
    }

    private static boolean isProgram(File file) {
        return file.isFile() && file.canExecute();
    }

    private static boolean canClear() throws InterruptedException {
        try {
            return new ProcessBuilder(Stream.concat(CLEARING.stream(), Stream.of("true"))
                                    .toList())
                            .redirectErrorStream(true)
                            .redirectOutput(Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException noSuchProgram) {
            return false;
        }
    }
}
