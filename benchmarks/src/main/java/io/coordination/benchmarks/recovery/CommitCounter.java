package io.coordination.benchmarks.recovery;

import io.coordination.benchmarks.stores.Store;
import java.util.Objects;
import org.springframework.jdbc.core.JdbcTemplate;

/** The server's count of transactions that have written something. */
final class CommitCounter {

    private final JdbcTemplate jdbc;
    private final String query;

    CommitCounter(Store store, JdbcTemplate jdbc) {
        this.jdbc = jdbc;
        if (store == Store.POSTGRESQL) {
            // A transaction gets an id at its first write. The statistics views lag, and also count reads.
            query = "select txid_snapshot_xmax(txid_current_snapshot())";
        } else {
            jdbc.execute("set global innodb_monitor_enable = 'trx_rw_commits'");
            query = "select `count` from information_schema.innodb_metrics where name = 'trx_rw_commits'";
        }
    }

    long count() {
        return Objects.requireNonNull(jdbc.queryForObject(query, Long.class));
    }
}
