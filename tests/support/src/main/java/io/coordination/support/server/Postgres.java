package io.coordination.support.server;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A real PostgreSQL server, which starts once and stops with the JVM. It is the {@link PlatformServer}, unless the run
 * {@linkplain ServerProgram#isEnabled uses the servers installed on this machine}.
 */
public final class Postgres {

    private static final String URL = "jdbc:postgresql://localhost:%d/%s?user=postgres";

    private static final PlatformServer<Integer> SERVER =
            new PlatformServer<>("PostgreSQL", Postgres::startEmbedded, "postgres", Postgres::startInstalled);

    private static int port;
    private static int databaseCount;

    private Postgres() {}

    /** Returns a new, empty database. Roles and server settings are shared with all other databases. */
    public static synchronized PGSimpleDataSource start() {
        if (port == 0) {
            port = ServerProgram.isEnabled() ? startInstalled(ServerProgram.POSTGRESQL.find()) : SERVER.get();
        }
        String name = "test" + ++databaseCount;
        new JdbcTemplate(database("postgres")).execute("create database " + name);
        return database(name);
    }

    private static PGSimpleDataSource database(String name) {
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl(URL.formatted(port, name));
        // Also gives the URL a query with every version of the driver, so that tests can append to it
        database.setConnectTimeout(60);
        // Many applications set this, so the second run checks that no statement depends on the type of a text
        if (ServerProgram.isEnabled()) {
            database.setStringType("unspecified");
        }
        return database;
    }

    private static int startEmbedded() throws IOException {
        // With the default of 10 s, the start fails on a busy machine
        return EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofMinutes(2))
                .start()
                .getPort();
    }

    private static int startInstalled(Path postgres) {
        DatabaseProcess process = new DatabaseProcess("postgresql");
        process.initialize(
                postgres.resolveSibling("initdb"),
                "--pgdata=data",
                "--username=postgres",
                "--auth=trust",
                "--no-sync",
                "--encoding=UTF8",
                "--locale=C",
                // Like most real databases, use a collation that does not sort by bytes
                "--locale-provider=icu",
                "--icu-locale=en-US");
        int freePort = FreePort.find();
        process.start(
                URL.formatted(freePort, "postgres"),
                postgres,
                "-D",
                "data",
                "--port=" + freePort,
                "--unix_socket_directories=",
                "--fsync=off",
                "--max_connections=300",
                // Shared memory in /dev/shm would be leaked when the server is killed
                "--dynamic_shared_memory_type=mmap");
        return freePort;
    }
}
