package io.coordination.spring.internal.transaction;

import io.coordination.support.server.MariaDb;
import io.coordination.support.server.MySql;
import io.coordination.support.server.Postgres;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The database servers, with the statements in which they differ. */
public enum Server {
    H2,
    POSTGRESQL,
    MARIADB,
    MYSQL;

    private static final AtomicInteger DATABASES = new AtomicInteger();

    /** Returns a new database with the tables of {@link Entities} and a table of orders. */
    public DataSource createDatabase() {
        DataSource database = switch (this) {
            case H2 ->
                new DriverManagerDataSource("jdbc:h2:mem:transactions" + DATABASES.incrementAndGet()
                        + ";DB_CLOSE_DELAY=-1;DEFAULT_LOCK_TIMEOUT=60000");
            case POSTGRESQL -> Postgres.start();
            case MARIADB -> MariaDb.start();
            case MYSQL -> new DriverManagerDataSource(MySql.url("transactions" + DATABASES.incrementAndGet()));
        };
        new JdbcTemplate(database)
                .batchUpdate(
                        "create table account (id bigint primary key, balance int default 0 check (balance >= 0), visits int default 0)",
                        "create table card (id bigint primary key, balance int default 0, visits int default 0, version int default 0)",
                        "create table tag (account bigint, name int, primary key (account, name))",
                        "create table coupon (id int primary key, code int unique"
                                + (this == POSTGRESQL ? " deferrable initially deferred)" : ")"));
        return database;
    }

    /** Returns the URL of a database of {@link #createDatabase}, with its user. */
    public static String urlOf(DataSource database) {
        return database instanceof PGSimpleDataSource postgres
                ? postgres.getUrl().replaceFirst("\\?.*", "") + "?user=postgres"
                : database instanceof MariaDbDataSource mariaDb
                        ? mariaDb.getUrl()
                        : String.valueOf(((DriverManagerDataSource) database).getUrl());
    }

    /** Returns a data source that reaches the same database by another name of its host. */
    public DataSource withOtherUrl(DataSource database) {
        return switch (this) {
            case POSTGRESQL ->
                new DriverManagerDataSource(
                        ((PGSimpleDataSource) database).getUrl().replace("localhost", "127.0.0.1"), "postgres", "");
            case MARIADB ->
                new DriverManagerDataSource(
                        ((MariaDbDataSource) database).getUrl().replace("localhost", "127.0.0.1"));
            case MYSQL ->
                new DriverManagerDataSource(String.valueOf(((DriverManagerDataSource) database).getUrl())
                        .replace("127.0.0.1", "localhost"));
            case H2 -> throw new IllegalArgumentException("H2 has no host.");
        };
    }

    /** Whether another connection waits for a lock. Except on PostgreSQL, it may only be about to. */
    public boolean hasWaitingStatement(JdbcTemplate jdbc) {
        String query = switch (this) {
            case H2 ->
                "select session_id from information_schema.sessions where session_id <> session_id()"
                        + " and executing_statement like '%coordination_fence%'";
            case POSTGRESQL ->
                "select pid from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";
            case MARIADB, MYSQL ->
                "select id from information_schema.processlist where db = database() and id <> connection_id()"
                        + " and info regexp 'coordination_fence|get_lock|for update'";
        };
        return !jdbc.queryForList(query).isEmpty();
    }

    /** Ends the connection that {@code victim} uses, and returns when it is gone. */
    public void kill(JdbcTemplate victim, JdbcTemplate killer) {
        if (this == POSTGRESQL) {
            Integer id = victim.queryForObject("select pg_backend_pid()", Integer.class);
            killer.execute("select pg_terminate_backend(" + id + ")");
            Shop.await(() -> killer.queryForList("select 1 from pg_stat_activity where pid = " + id)
                    .isEmpty());
        } else {
            Long id = victim.queryForObject("select connection_id()", Long.class);
            killer.execute("kill " + id);
            Shop.await(() -> killer.queryForList("select 1 from information_schema.processlist where id = " + id)
                    .isEmpty());
        }
    }
}
