package io.coordination.compatibility.data;

import io.coordination.annotation.SchedulerLock;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** An application with one job, which runs on any {@link Build}. It uses only the API of release 0.2. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration(exclude = {DataSourceAutoConfiguration.class, DataRedisAutoConfiguration.class})
@EnableScheduling
class ScheduledInstance {

    private final Runnable work;

    ScheduledInstance(@Qualifier("work") Runnable work) {
        this.work = work;
    }

    /**
     * Starts the application.
     *
     * @param connections the result of {@link Store#connections()}
     * @param calls counts the calls that the scheduler has completed, whether or not the job ran
     */
    static ConfigurableApplicationContext start(String node, Object connections, Runnable work, AtomicInteger calls) {
        TaskDecorator counting = call -> () -> {
            call.run();
            calls.incrementAndGet();
        };
        return new SpringApplicationBuilder(ScheduledInstance.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .initializers(context -> Map.of("connections", connections, "work", work, "counting", counting)
                        .forEach(context.getBeanFactory()::registerSingleton))
                .run(
                        "--spring.application.name=" + Build.APPLICATION,
                        "--spring.main.banner-mode=off",
                        "--spring.data.redis.repositories.enabled=false",
                        "--coordination.node-id=" + node,
                        "--coordination.store=" + (connections instanceof DataSource ? "jdbc" : "redis"),
                        "--coordination.jdbc.initialize-schema=never",
                        "--coordination.peers.enabled=false");
    }

    @Scheduled(fixedRate = 50)
    @SchedulerLock(name = "invoices")
    void sendInvoices() {
        work.run();
    }
}
