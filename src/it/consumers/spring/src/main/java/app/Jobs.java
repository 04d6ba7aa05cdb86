package app;

import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

@Configuration
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "10m")
public class Jobs {
    @Scheduled(cron = "*/2 * * * * *")
    @SchedulerLock(name = "jobs/report", lockAtLeastFor = "1500ms")
    public void report() {
        System.out.println("wrote the report");
    }
}
