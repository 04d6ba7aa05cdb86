package dev.carabiner.api.ways;

import dev.carabiner.spring.CarabinerAutoConfiguration;
import dev.carabiner.spring.CarabinerLocksAutoConfiguration;
import dev.carabiner.spring.CurrentLease;
import dev.carabiner.spring.WithLock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** Drives {@link WithLock}, with the client that the auto-configuration makes. */
final class SpringDriver implements Driver {
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

    static class Jobs {
        @WithLock(value = "#{#p0}", waitFor = "0s")
        public void none(String lock, Runnable job) throws InterruptedException {
            job.run();
        }

        @WithLock(value = "#{#p0}", waitFor = "1ms")
        public void tiny(String lock, Runnable job) throws InterruptedException {
            job.run();
        }

        @WithLock(value = "#{#p0}", waitFor = "1s")
        public void brief(String lock, Runnable job) throws InterruptedException {
            job.run();
        }

        @WithLock(value = "#{#p0}", waitFor = "120s")
        public void patient(String lock, Runnable job) throws InterruptedException {
            job.run();
        }
    }

    SpringDriver(Target target) {
        Map<String, Object> client = new HashMap<>(Map.of("carabiner.client.members", target.joinedUrls()));
        target.token().ifPresent(token -> client.put("carabiner.client.credential", token));
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("client", client));
        context.register(Jobs.class, CarabinerAutoConfiguration.class, CarabinerLocksAutoConfiguration.class);
        context.refresh();
    }

    @Override
    public void withLocks(List<String> locks, Wait wait, Work work) throws InterruptedException {
        Jobs jobs = context.getBean(Jobs.class);
        Runnable job = () -> work.run(JavaDrivers.isLost(CurrentLease.get()));
        switch (wait) {
            case NONE -> jobs.none(locks.get(0), job);
            case TINY -> jobs.tiny(locks.get(0), job);
            case SHORT -> jobs.brief(locks.get(0), job);
            case LONG -> jobs.patient(locks.get(0), job);
        }
    }

    @Override
    public void close() {
        context.close();
    }
}
