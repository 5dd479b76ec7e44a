package io.coordination.process;

import io.coordination.support.server.MariaDb;
import io.coordination.support.server.RealRedis;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.h2.tools.Server;

/** The store that decides who holds a lease. */
enum Store {
    PEERS,
    POSTGRESQL,
    MARIADB,
    H2,
    REDIS;

    /** Returns the command line arguments for the instances. */
    List<String> arguments() {
        return switch (this) {
            case PEERS -> List.of();
            case POSTGRESQL, MARIADB, H2 -> List.of("--coordination.store=jdbc");
            case REDIS ->
                List.of(
                        "--coordination.store=redis",
                        "--process.redis=" + RealRedis.connections().getPort());
        };
    }

    /**
     * Starts the database to which the instances write during the test.
     *
     * @param log the log file for PostgreSQL
     */
    Journal startDatabase(Path log) {
        return switch (this) {
            case PEERS, POSTGRESQL, REDIS -> startPostgres(log);
            case MARIADB -> new Journal(MariaDb.start().getUrl(), () -> {});
            case H2 -> startH2();
        };
    }

    private static Journal startPostgres(Path log) {
        try {
            EmbeddedPostgres postgres = EmbeddedPostgres.builder()
                    .setServerConfig("fsync", "off")
                    .setOutputRedirector(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .setErrorRedirector(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .setServerConfig("idle_in_transaction_session_timeout", "1s")
                    .start();
            return new Journal(postgres.getJdbcUrl("postgres", "postgres"), postgres);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Journal startH2() {
        try {
            Server server =
                    Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
            return new Journal(
                    "jdbc:h2:tcp://localhost:" + server.getPort() + "/mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1",
                    server::stop);
        } catch (SQLException e) {
            throw new IllegalStateException("H2 failed to start.", e);
        }
    }
}
