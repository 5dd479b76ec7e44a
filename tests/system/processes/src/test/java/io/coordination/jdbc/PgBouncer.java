package io.coordination.jdbc;

import io.coordination.process.Program;
import io.coordination.stomp.FreePort;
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
     * @param postgres the port of the database
     * @param settings the configuration file to write
     */
    public PgBouncer(int postgres, Path settings) throws IOException {
        String program = Program.find("Install PgBouncer", "pgbouncer").toString();
        Files.writeString(
                settings,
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
                """.formatted(postgres, port)
                        // PgBouncer refuses to run as root
                        + (System.getProperty("user.name").equals("root") ? "user = nobody\n" : ""));
        process = new ProcessBuilder(List.of(program, "-q", settings.toString()))
                .inheritIO()
                .start();
        Awaitility.await("PgBouncer is listening")
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    try (Socket connected = new Socket(InetAddress.getLoopbackAddress(), port)) {
                        return connected.isConnected();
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
