package io.coordination.spring.fresh;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.jdbc.MariaDb;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Servers that start when a test needs them, and end with the JVM. */
enum Database {
    POSTGRESQL,
    MARIADB;

    @SuppressWarnings("ImmutableEnumChecker")
    private @Nullable DataSource server;

    HikariDataSource pool(int size) {
        try {
            if (server == null) {
                server = this == MARIADB
                        ? MariaDb.start()
                        : EmbeddedPostgres.start().getPostgresDatabase();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        HikariDataSource pool = new HikariDataSource();
        pool.setDataSource(server);
        pool.setMaximumPoolSize(size);
        pool.setMinimumIdle(0);
        return pool;
    }
}
