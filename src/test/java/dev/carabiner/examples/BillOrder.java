package dev.carabiner.examples;

import dev.carabiner.BlockingLease;
import dev.carabiner.LockOptions;
import dev.carabiner.client.BlockingClient;
import java.time.Duration;

final class BillOrder {
    public static void main(String[] addresses) throws InterruptedException { // ws://a:8080 ws://b:8080
        LockOptions options = LockOptions.defaults().waitingFor(Duration.ofSeconds(5));
        try (BlockingClient client = BlockingClient.connect(addresses);
                BlockingLease lease = client.locks().acquire("orders/42", options)) {
            System.out.println("billing with token " + lease.token());
        }
    }
}
