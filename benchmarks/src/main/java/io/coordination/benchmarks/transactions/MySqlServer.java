package io.coordination.benchmarks.transactions;

import io.coordination.benchmarks.loopback.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.springframework.util.FileSystemUtils;

/** A MySQL server with its default durability: each commit flushes the redo log and the binary log. */
final class MySqlServer implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    final int port = Loopback.freePort();
    private final Path directory = Files.createTempDirectory("mysql");
    private final Process process;

    MySqlServer(String program) throws IOException, InterruptedException {
        run(program, "--initialize-insecure").waitFor();
        process = run(
                program,
                "--bind-address=" + Loopback.host(),
                "--port=" + port,
                "--socket=socket",
                "--mysqlx=off",
                "--max-connections=300",
                // These threads spin while they wait, which would take one of two cores
                "--innodb-log-writer-threads=off");
        long start = System.nanoTime();
        while (!acceptsConnections()) {
            if (process.waitFor(100, TimeUnit.MILLISECONDS) || System.nanoTime() - start > START_TIMEOUT.toNanos()) {
                process.destroyForcibly();
                throw new IOException("MySQL has not started. See its log in " + directory + ".");
            }
        }
    }

    static String url(int port, String database) {
        return "jdbc:mysql://" + Loopback.host() + ":" + port + "/" + database
                + "?sslMode=DISABLED&createDatabaseIfNotExist=true";
    }

    private Process run(String program, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                program,
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + directory.resolve("data")));
        command.addAll(List.of(options));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("log").toFile()))
                .start();
    }

    private boolean acceptsConnections() {
        try {
            DriverManager.getConnection(url(port, "probe"), "root", "").close();
            return true;
        } catch (SQLException starting) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        FileSystemUtils.deleteRecursively(directory);
    }
}
