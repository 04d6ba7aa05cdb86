package app;

import dev.carabiner.BlockingLease;
import dev.carabiner.client.BlockingClient;

/** Takes a lock, with no Vert.x and no log library of its own. */
public final class Script {
    public static void main(String[] args) throws InterruptedException {
        try (BlockingClient client = BlockingClient.connect(args);
                BlockingLease lease = client.locks().acquire("script")) {
            System.out.println("works with token " + lease.token());
        }
    }
}
