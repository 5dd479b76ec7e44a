package io.coordination.jdbc;

import io.coordination.support.server.FreePort;
import io.coordination.support.server.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;

/** A real PgBouncer in transaction pooling mode, so that each transaction may use a different connection. */
public final class PgBouncer implements AutoCloseable {

    private final int port = FreePort.find();
    private final Process process;

    /**
     * Starts PgBouncer.
     *
     * @param postgresPort the port of the database
     * @param configFile the configuration file to write
     */
    public PgBouncer(int postgresPort, Path configFile) throws IOException {
        String program = Program.find("Install PgBouncer", "pgbouncer").toString();
        Files.writeString(
                configFile,
                """
                [databases]
                * = host=127.0.0.1 port=%d user=postgres
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = transaction
                ignore_startup_parameters = extra_float_digits
                """.formatted(postgresPort, port)
                        // PgBouncer refuses to run as root
                        + (System.getProperty("user.name").equals("root") ? "user = nobody\n" : ""));
        process = new ProcessBuilder(List.of(program, "-q", configFile.toString()))
                .inheritIO()
                .start();
        Awaitility.await("PgBouncer is listening")
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                        return socket.isConnected();
                    }
                });
    }

    public String url() {
        return "jdbc:postgresql://localhost:" + port + "/postgres?user=postgres";
    }

    @Override
    public void close() {
        process.destroy();
    }
}
