package dev.carabiner.spring;

import dev.carabiner.client.AsyncClient;
import dev.carabiner.client.BlockingClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.util.ClassUtils;

/**
 * Lets Spring close each client after all executors and schedulers, which may wait for jobs that hold
 * locks. It adds those dependencies only at the shutdown, when they can no longer make a cycle or
 * create a lazy bean.
 */
final class ClosingOrder implements ApplicationListener<ContextClosedEvent> {
    private static final String QUARTZ = "org.quartz.Scheduler";

    private final ConfigurableApplicationContext context;

    ClosingOrder(ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (!context.equals(event.getApplicationContext())) {
            return;
        }
        List<Class<?>> runners = new ArrayList<>(List.of(Executor.class, TaskScheduler.class));
        if (ClassUtils.isPresent(QUARTZ, context.getClassLoader())) {
            runners.add(ClassUtils.resolveClassName(QUARTZ, context.getClassLoader()));
        }
        for (String client : namesOf(List.of(BlockingClient.class, AsyncClient.class))) {
            namesOf(runners).forEach(runner -> context.getBeanFactory().registerDependentBean(client, runner));
        }
    }

    private List<String> namesOf(List<Class<?>> types) {
        return types.stream()
                .flatMap(type -> Stream.of(context.getBeanNamesForType(type, false, false)))
                .toList();
    }
}
