package io.coordination.benchmarks.recovery;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import org.springframework.beans.factory.DisposableBean;

/**
 * A second pool for the competing libraries' own statements, because the starter also has connections outside the
 * application's pool.
 */
final class CompetitorPool implements DisposableBean {

    private final HikariDataSource pool;

    CompetitorPool(HikariDataSource application) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(application.getJdbcUrl());
        config.setUsername(application.getUsername());
        // DBOS keeps one connection for notifications
        config.setMaximumPoolSize(application.getMaximumPoolSize() + 1);
        pool = new HikariDataSource(config);
    }

    HikariDataSource dataSource() {
        return pool;
    }

    @Override
    public void destroy() {
        pool.close();
    }
}
