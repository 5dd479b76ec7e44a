package io.coordination.sample.purchase;

import io.coordination.annotation.SchedulerLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Logs the revenue every minute. All instances schedule this job, but each execution runs on only one of them. */
@Component
class RevenueReport {

    private static final Logger LOG = LoggerFactory.getLogger(RevenueReport.class);

    private final JdbcClient jdbc;

    RevenueReport(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Scheduled(cron = "0 * * * * *")
    @SchedulerLock(name = "revenue-report")
    void report() {
        long cents = jdbc.sql("select coalesce(sum(cents), 0) from payment")
                .query(Long.class)
                .single();
        LOG.info("The total revenue is {} cents.", cents);
    }
}
