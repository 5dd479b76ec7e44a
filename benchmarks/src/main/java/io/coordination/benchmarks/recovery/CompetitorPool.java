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

    CompetitorPool(HikariDataSource applicationPool) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(applicationPool.getJdbcUrl());
        config.setUsername(applicationPool.getUsername());
        // DBOS keeps one connection for notifications
        config.setMaximumPoolSize(applicationPool.getMaximumPoolSize() + 1);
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
