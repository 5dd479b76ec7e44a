package io.coordination.tutorial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A child process whose output is written to {@code target/processes}. */
final class Program {

    /** Beside the other system tests, a start may take two minutes. */
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Path log;
    private final Process process;

    Program(String name, ProcessBuilder builder) throws IOException {
        log = Files.createTempFile(Files.createDirectories(Path.of("target", "processes")), name + "-", ".log");
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        Runtime.getRuntime().addShutdownHook(new Thread(this::kill));
    }

    String output() throws IOException {
        return new String(Files.readAllBytes(log), UTF_8);
    }

    void awaitOutput(String text) throws IOException {
        await().atMost(TIMEOUT).until(() -> !process.isAlive() || output().contains(text));
        assertThat(output()).contains(text);
    }

    /** Waits for the process to exit and returns its output. */
    String awaitExit() throws IOException, InterruptedException {
        assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .as("the process that logs to %s must exit", log)
                .isTrue();
        return output();
    }

    /** Shuts the process down gracefully, as Ctrl+C does. */
    void stop() throws IOException, InterruptedException {
        process.destroy();
        awaitExit();
    }

    void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
