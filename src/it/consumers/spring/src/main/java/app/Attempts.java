package app;

import java.util.Optional;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.stereotype.Component;

/** Prints each attempt of ShedLock to take a lock: when it began, when it ended, and how. */
@Component
public class Attempts implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return bean instanceof LockProvider provider ? printing(provider) : bean;
    }

    private static LockProvider printing(LockProvider provider) {
        return job -> {
            Optional<SimpleLock> lock = provider.lock(job);
            long began =
                    job.getLockAtLeastUntil().minus(job.getLockAtLeastFor()).toEpochMilli();
            String outcome = lock.isPresent() ? "runs" : "skips";
            System.out.println("tried from " + began + " to " + System.currentTimeMillis() + " and " + outcome);
            return lock;
        };
    }
}
