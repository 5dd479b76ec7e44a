package io.coordination.benchmarks.peers;

import com.zaxxer.hikari.HikariDataSource;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A database server on this machine, reached over TCP. Synchronous commit is disabled, because disk latency would hide
 * all other costs.
 */
final class Database implements Closeable {

    private final EmbeddedPostgres server;
    private final List<HikariDataSource> pools = new ArrayList<>();

    private Database(EmbeddedPostgres server) {
        this.server = server;
    }

    static Database startPostgres() throws IOException {
        return new Database(EmbeddedPostgres.builder()
                .setServerConfig("synchronous_commit", "off")
                .start());
    }

    /** Creates the connection pool for one instance. */
    HikariDataSource createPool() {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(server.getJdbcUrl("postgres", "postgres"));
        pools.add(pool);
        return pool;
    }

    @Override
    public void close() throws IOException {
        pools.forEach(HikariDataSource::close);
        server.close();
    }
}
