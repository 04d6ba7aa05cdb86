package dev.carabiner.internal.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GracefulShutdownTest {
    @Test
    void locks_closeOnlyWhenTheVerticlesHaveStopped() {
        Promise<Void> stopped = Promise.promise();
        List<String> begun = new ArrayList<>();
        Object steps = Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {GracefulShutdown.Steps.class}, (proxy, step, none) -> {
                    begun.add(step.getName());
                    return step.getName().equals("undeployVerticles") ? stopped.future() : Future.succeededFuture();
                });

        Future<Void> closed = GracefulShutdown.run((GracefulShutdown.Steps) steps);
        assertThat(begun).contains("undeployVerticles").doesNotContain("closeLocks");
        stopped.complete();

        assertThat(begun).endsWith("closeLocks", "closeVertx");
        assertThat(closed.succeeded()).isTrue();
    }
}
