package dev.carabiner.bench;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Says how the processes of the bench start.
 *
 * @param java makes a process from the arguments that follow the JVM and its flags
 * @param own those arguments for a process of this build
 * @param peers the directory with a folder for each peer
 * @param disk the directory under which members keep their data
 */
public record Launcher(Function<List<String>, ProcessBuilder> java, List<String> own, Optional<Path> peers, Path disk) {
    public Launcher {
        own = List.copyOf(own);
    }

    ProcessBuilder ofThisBuild() {
        return java.apply(own);
    }

    /** @param jar of a release, in the directory of the peers */
    ProcessBuilder ofRelease(String jar) throws Side.AbsentException {
        return java.apply(List.of("-jar", amongPeers(jar), "bench-member"));
    }

    /** @param servers the programs that the driver will start */
    ProcessBuilder ofPeer(String folder, String... servers) throws Side.AbsentException {
        String driver = amongPeers(folder + "/driver.jar");
        for (String server : servers) {
            if (!isOnPath(server)) {
                throw new Side.AbsentException("needs " + server + " on the PATH");
            }
        }
        return java.apply(List.of("-jar", driver));
    }

    private String amongPeers(String name) throws Side.AbsentException {
        Path file = peers.orElseThrow(() -> new Side.AbsentException("needs --peers"))
                .resolve(name);
        if (!Files.isRegularFile(file)) {
            throw new Side.AbsentException("needs " + file);
        }
        return file.toString();
    }

    private static boolean isOnPath(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .anyMatch(directory -> new File(directory, program).canExecute());
    }
}
