package dev.carabiner.client;

import dev.carabiner.LockOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/** The Java caller of {@code src/test/python/campaign.py}, which describes a turn. */
public final class TurnTaker {
    private TurnTaker() {}

    public static void main(String[] args) throws Exception {
        Path folder = Path.of(args[0]);
        ClientOptions options = ClientOptions.of(System.getenv("CARABINER_URL"))
                .withCredential(System.getenv("CARABINER_CREDENTIAL"))
                .trusting(Path.of(System.getenv("CARABINER_CACERT")));
        LockOptions terms =
                LockOptions.defaults().withTtl(Duration.ofSeconds(10)).waitingForEver();
        try (BlockingClient client = BlockingClient.connect(options)) {
            while (!Files.exists(folder.resolve("stop"))) {
                client.locks().withLock("turns", terms, lease -> {
                    Path inside = Files.createDirectory(folder.resolve("inside"));
                    Files.writeString(
                            folder.resolve("turns"), "java " + lease.token() + "\n", StandardOpenOption.APPEND);
                    Thread.sleep(20);
                    return Files.deleteIfExists(inside);
                });
            }
        }
    }
}
