package app;

import dev.carabiner.cluster.CarabinerClusterManager;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Lock;
import java.io.IOException;

/** Works while it holds a lock of Vert.x, and stays a member until its input ends. */
public final class Nightly {
    public static void main(String[] args) throws IOException {
        Vertx vertx = Vertx.builder()
                .withClusterManager(new CarabinerClusterManager())
                .buildClustered()
                .await();
        Lock lock = vertx.sharedData().getLockWithTimeout("nightly-report", 60_000).await();
        long began = System.currentTimeMillis();
        vertx.timer(300).await();
        System.out.println("worked from " + began + " to " + System.currentTimeMillis());
        lock.release();
        System.in.read();
        vertx.close().await();
        System.out.println("has left");
    }
}
