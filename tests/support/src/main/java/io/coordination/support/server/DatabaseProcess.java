package io.coordination.support.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.springframework.util.FileSystemUtils;

/**
 * Runs a locally installed database server in a temporary directory. When the JVM exits, the server is killed and the
 * directory is deleted.
 */
final class DatabaseProcess {

    /**
     * The command prefix that runs a program as the user {@code nobody}, because database servers do not start as root.
     */
    private static final List<String> AS_NOBODY =
            List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups");

    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

    private final Path directory;
    private final Path log;

    DatabaseProcess(String name) {
        try {
            directory = Files.createTempDirectory("coordination-" + name);
            log = directory.resolve("log");
            if (IS_ROOT) {
                Files.setOwner(
                        directory,
                        directory
                                .getFileSystem()
                                .getUserPrincipalLookupService()
                                .lookupPrincipalByName("nobody"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path directory() {
        return directory;
    }

    /** Runs the program that creates the database files. */
    void initialize(Path program, String... arguments) {
        if (launch(program, arguments).onExit().join().exitValue() != 0) {
            throw createFailure(program);
        }
    }

    /** Starts the server, and returns once a connection to the URL succeeds. */
    void start(String url, Path program, String... arguments) {
        Process server = launch(program, arguments);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> kill(server)));
        Awaitility.await(program + " accepts connections; its log is " + log)
                .atMost(Duration.ofMinutes(2))
                .ignoreExceptionsInstanceOf(SQLException.class)
                .until(() -> {
                    if (!server.isAlive()) {
                        throw createFailure(program);
                    }
                    DriverManager.getConnection(url).close();
                    return true;
                });
    }

    private Process launch(Path program, String... arguments) {
        List<String> command = new ArrayList<>(IS_ROOT ? AS_NOBODY : List.of());
        command.add(program.toString());
        command.addAll(List.of(arguments));
        try {
            return new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.appendTo(log.toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private RuntimeException createFailure(Path program) {
        try {
            return new IllegalStateException(program + " failed:\n" + Files.readString(log));
        } catch (IOException e) {
            return new UncheckedIOException(e);
        }
    }

    /** Kills the server, because a graceful shutdown would wait for connections that tests left open. */
    private void kill(Process server) {
        List<ProcessHandle> children = server.descendants().toList();
        server.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        server.onExit().join();
        FileSystemUtils.deleteRecursively(directory.toFile());
    }
}
