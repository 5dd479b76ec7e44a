package io.coordination.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.jdbc.internal.schema.TableChange;
import io.coordination.support.server.MariaDb;
import io.coordination.support.server.MySql;
import io.coordination.support.server.Postgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/**
 * The supported databases, each started when a test first needs it. {@link StoreSource} selects the databases for the
 * current run.
 */
public enum RealDatabase {
    H2 {
        @Override
        DataSource create() {
            JdbcDataSource h2 = new JdbcDataSource();
            h2.setURL("jdbc:h2:mem:real;DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=60000");
            return h2;
        }
    },
    POSTGRESQL {
        @Override
        DataSource create() {
            return Postgres.start();
        }
    },
    MARIADB {
        @Override
        DataSource create() {
            return MariaDb.database("shared");
        }
    },
    MYSQL {
        @Override
        DataSource create() {
            return new DriverManagerDataSource(MySql.url("coordination"));
        }
    };

    private HikariDataSource pool;
    private HikariDataSource poolFromUrl;

    abstract DataSource create();

    /**
     * Returns a connection pool for the database, which is created on first use with the starter's tables and a sale
     * table.
     */
    public DataSource dataSource() {
        if (pool == null) {
            DataSource database = create();
            pool = new HikariDataSource();
            pool.setDataSource(database);
            runScript(pool, FenceTable.SCRIPT, UnaryOperator.identity());
            runScript(pool, InboxTable.SCRIPT, UnaryOperator.identity());
            String id = this == MARIADB || this == MYSQL
                    ? "bigint not null auto_increment"
                    : "bigint generated always as identity";
            new JdbcTemplate(pool)
                    .execute("create table sale (id " + id
                            + " primary key, seat varchar(600) not null, token bigint not null)");
        }
        return pool;
    }

    /** Returns a pool whose settings let the starter add its own driver properties to dedicated connections. */
    DataSource dataSourceFromUrl() {
        if (poolFromUrl == null) {
            poolFromUrl = new HikariDataSource();
            poolFromUrl.setJdbcUrl(url());
            poolFromUrl.setMinimumIdle(0);
        }
        return poolFromUrl;
    }

    /** Returns a source of connections that are not reused, for session settings that must not affect other tests. */
    DataSource unpooledDataSource() {
        return ((HikariDataSource) dataSource()).getDataSource();
    }

    /** Returns the URL, including the user. Except on H2, further options can be appended with {@code &}. */
    String url() {
        return switch (this) {
            case H2 -> ((JdbcDataSource) unpooledDataSource()).getURL();
            case POSTGRESQL -> ((PGSimpleDataSource) unpooledDataSource()).getURL() + "&user=postgres";
            case MARIADB -> ((MariaDbDataSource) unpooledDataSource()).getUrl();
            case MYSQL -> ((DriverManagerDataSource) unpooledDataSource()).getUrl();
        };
    }

    /**
     * Runs an SQL script from the class path, with the columns that later releases have added.
     *
     * @param transformer modifies the script before it runs
     */
    public static void runScript(DataSource dataSource, String script, UnaryOperator<String> transformer) {
        try {
            String sql = transformer.apply(TableChange.addAll(
                    TableChange.ALL, new ClassPathResource(script).getContentAsString(StandardCharsets.UTF_8)));
            ResourceDatabasePopulator populator =
                    new ResourceDatabasePopulator(new ByteArrayResource(sql.getBytes(StandardCharsets.UTF_8)));
            // Preserve block comments, which MariaDB interprets
            populator.setBlockCommentStartDelimiter("/*-");
            populator.execute(dataSource);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
