package io.coordination.jdbc;

import io.coordination.process.ServerProgram;
import io.coordination.stomp.FreePort;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Starts a real PostgreSQL server that stops when the tests end. The server is embedded, unless the run
 * {@linkplain ServerProgram#isEnabled uses the servers installed on this machine}.
 */
public final class Postgres {

    private Postgres() {}

    public static PGSimpleDataSource start() {
        try {
            return ServerProgram.isEnabled()
                    ? startInstalled()
                    : (PGSimpleDataSource) EmbeddedPostgres.start().getPostgresDatabase();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static PGSimpleDataSource startInstalled() {
        Path postgres = ServerProgram.POSTGRESQL.find();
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
        int port = FreePort.find();
        String url = "jdbc:postgresql://localhost:" + port + "/postgres?user=postgres";
        process.start(
                url,
                postgres,
                "-D",
                "data",
                "--port=" + port,
                "--unix_socket_directories=",
                "--fsync=off",
                "--max_connections=300",
                // Shared memory in /dev/shm would be leaked when the server is killed
                "--dynamic_shared_memory_type=mmap");
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl(url);
        return database;
    }
}
