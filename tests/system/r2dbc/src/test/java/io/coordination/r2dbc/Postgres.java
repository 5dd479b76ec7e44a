package io.coordination.r2dbc;

import io.coordination.support.server.FreePort;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A dedicated database on a real PostgreSQL server that runs for the duration of the tests. It contains the tables for
 * {@link Accounts}.
 */
record Postgres(String name, JdbcTemplate jdbc) {

    private static final EmbeddedPostgres SERVER = start();

    static Postgres create(String name) {
        new JdbcTemplate(SERVER.getPostgresDatabase()).execute("create database " + name);
        JdbcTemplate jdbc = new JdbcTemplate(SERVER.getDatabase("postgres", name));
        jdbc.execute(
                "create table account (id text primary key, balance bigint not null, token bigint not null default 0)");
        return new Postgres(name, jdbc);
    }

    private static EmbeddedPostgres start() {
        try {
            return EmbeddedPostgres.builder().setPort(FreePort.find()).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static int port() {
        return SERVER.getPort();
    }

    String r2dbcUrl() {
        return r2dbcUrl(port());
    }

    String r2dbcUrl(int port) {
        return "r2dbc:postgresql://postgres:secret@localhost:" + port + "/" + name;
    }

    String jdbcUrl() {
        return "jdbc:postgresql://localhost:" + port() + "/" + name;
    }

    void openAccount(String account) {
        jdbc.update("insert into account (id, balance) values (?, 0)", account);
    }

    long balance(String account) {
        return jdbc.queryForObject("select balance from account where id = ?", Long.class, account);
    }

    boolean hasTable(String table) {
        return jdbc.queryForObject("select to_regclass(?) is not null", Boolean.class, table);
    }
}
