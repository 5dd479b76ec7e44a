package io.coordination.benchmarks.startup;

import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The application with the starter. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableScheduling
public class LockedApplication {

    public static void main(String[] args) throws InterruptedException {
        StartupResult.run(
                LockedApplication.class,
                args,
                context -> context.getBean(Orders.class).ship(1));
    }

    @Bean
    Orders orders() {
        return new Orders();
    }

    /** A method and a job that is almost never due. */
    public static class Orders {

        @WithLock(name = "order", key = "#id")
        public void ship(long id) {}

        @Scheduled(cron = "0 0 3 29 2 *")
        @SchedulerLock(name = "invoices")
        public void sendInvoices() {}
    }
}
