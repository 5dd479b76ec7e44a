package io.coordination.benchmarks.startup;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The application without locks. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableScheduling
public class BareApplication {

    public static void main(String[] args) throws InterruptedException {
        StartupResult.run(
                BareApplication.class,
                args,
                context -> context.getBean(Orders.class).ship(1));
    }

    @Bean
    Orders orders() {
        return new Orders();
    }

    /** A method and a job that is almost never due. */
    public static class Orders {

        public void ship(long id) {}

        @Scheduled(cron = "0 0 3 29 2 *")
        public void sendInvoices() {}
    }
}
