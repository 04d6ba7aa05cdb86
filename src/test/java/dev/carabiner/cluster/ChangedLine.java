package dev.carabiner.cluster;

import io.vertx.core.Vertx;

/** An application with the changed line and no more. It prints whether it starts, and ends. */
public final class ChangedLine {
    private ChangedLine() {}

    public static void main(String[] args) {
        Vertx.builder()
                .withClusterManager(new CarabinerClusterManager())
                .buildClustered()
                .onComplete(start -> {
                    System.out.println(
                            start.succeeded() ? "started" : start.cause().getMessage());
                    Runtime.getRuntime().halt(0);
                });
    }
}
