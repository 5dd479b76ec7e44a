package io.coordination.compatibility.data;

import io.coordination.annotation.SchedulerLock;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** An application with one job, which runs on any {@link Build}. */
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
     */
    static ConfigurableApplicationContext start(String node, Object connections, Runnable work) {
        return Application.start(
                List.of(ScheduledInstance.class),
                Map.of("connections", connections, "work", work),
                "--spring.application.name=" + Build.APPLICATION,
                Application.DEFAULTS_OF_07,
                "--coordination.node-id=" + node,
                "--coordination.store=" + (connections instanceof DataSource ? "jdbc" : "redis"));
    }

    @Scheduled(fixedRate = PERIOD_MILLIS)
    @SchedulerLock(name = "invoices")
    void sendInvoices() {
        work.run();
    }
}
