package io.coordination.spring.internal.jpa;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.support.server.MariaDb;
import io.coordination.support.server.MySql;
import io.coordination.support.server.Postgres;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Database servers that start on demand and stop with the JVM. */
enum Database {
    POSTGRESQL,
    MARIADB,
    MYSQL;

    @SuppressWarnings("ImmutableEnumChecker")
    private @Nullable DataSource server;

    HikariDataSource pool(int size) {
        if (server == null) {
            server = switch (this) {
                case POSTGRESQL -> Postgres.start();
                case MARIADB -> MariaDb.database("fresh");
                // Hibernate creates collection tables without a primary key
                case MYSQL ->
                    new DriverManagerDataSource(MySql.url("fresh") + "&sessionVariables=sql_require_primary_key=off");
            };
        }
        HikariDataSource pool = new HikariDataSource();
        pool.setDataSource(server);
        pool.setMaximumPoolSize(size);
        pool.setMinimumIdle(0);
        return pool;
    }
}
