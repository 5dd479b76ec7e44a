package io.coordination.benchmarks.startup;

import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The application with ShedLock, whose locks have no keys. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "10m")
public class ShedLockApplication {

    public static void main(String[] args) throws InterruptedException {
        StartupResult.run(
                ShedLockApplication.class,
                args,
                context -> context.getBean(Orders.class).ship(1));
    }

    @Bean
    Orders orders() {
        return new Orders();
    }

    @Bean
    LockProvider lockProvider(JdbcTemplate jdbc) {
        jdbc.execute(
                "create table if not exists shedlock (name varchar(64) primary key, lock_until timestamp, locked_at timestamp, locked_by varchar(255))");
        return new JdbcTemplateLockProvider(jdbc);
    }

    /** A method and a job that is almost never due. */
    public static class Orders {

        @SchedulerLock(name = "order")
        public void ship(long id) {}

        @Scheduled(cron = "0 0 3 29 2 *")
        @SchedulerLock(name = "invoices")
        public void sendInvoices() {}
    }
}
