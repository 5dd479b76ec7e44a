package io.coordination.compatibility.data;

import io.coordination.annotation.SchedulerLock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** An application with one job, which runs on any {@link Build}. It uses only the API of release 0.2. */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
class ScheduledInstance {

    static final long PERIOD_MILLIS = 50;

    private final Runnable work;

    ScheduledInstance(@Qualifier("work") Runnable work) {
        this.work = work;
    }

    /**
     * Starts the application.
     *
     * @param connections the result of {@link Store#connections()}
     * @param calls counts the calls that the scheduler has completed, whether or not the job ran
     * @param defaults the value of {@code coordination.defaults}; v1 for a release that lacks this property
     */
    static ConfigurableApplicationContext start(
            String node, Object connections, Runnable work, AtomicInteger calls, String defaults) {
        TaskDecorator counting = call -> () -> {
            call.run();
            calls.incrementAndGet();
        };
        List<String> arguments = new ArrayList<>(List.of(
                "--spring.application.name=" + Build.APPLICATION,
                "--coordination.node-id=" + node,
                "--coordination.store=" + (connections instanceof DataSource ? "jdbc" : "redis")));
        if (!defaults.equals("v1")) {
            arguments.add("--coordination.defaults=" + defaults);
        }
        return Application.start(
                List.of(ScheduledInstance.class),
                Map.of("connections", connections, "work", work, "counting", counting),
                arguments.toArray(String[]::new));
    }

    @Scheduled(fixedRate = PERIOD_MILLIS)
    @SchedulerLock(name = "invoices")
    void sendInvoices() {
        work.run();
    }
}
