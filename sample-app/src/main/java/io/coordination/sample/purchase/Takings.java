package io.coordination.sample.purchase;

import io.coordination.annotation.SchedulerLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Logs the takings each minute. All instances schedule this job, and one of them runs each tick. */
@Component
class Takings {

    private static final Logger log = LoggerFactory.getLogger(Takings.class);

    private final JdbcClient jdbc;

    Takings(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Scheduled(cron = "0 * * * * *")
    @SchedulerLock(name = "takings")
    void report() {
        long cents = jdbc.sql("select coalesce(sum(cents), 0) from payment")
                .query(Long.class)
                .single();
        log.info("The box office has taken {} cents.", cents);
    }
}
