package io.coordination.jdbc;

import io.coordination.process.ServerProgram;
import io.coordination.stomp.FreePort;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.postgresql.ds.PGSimpleDataSource;

/** A real PostgreSQL, which ends with the tests. It is the installed one if those servers {@linkplain ServerProgram#areInUse are in use}. */
public final class Postgres {

    private Postgres() {}

    public static PGSimpleDataSource start() {
        try {
            return ServerProgram.areInUse()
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
                // Texts are not sorted by their bytes, as in most databases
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
                // Shared memory in /dev/shm would outlast the killed server
                "--dynamic_shared_memory_type=mmap");
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl(url);
        return database;
    }
}
