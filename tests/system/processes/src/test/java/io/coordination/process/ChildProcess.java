package io.coordination.process;

import io.coordination.process.Line.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The test's handle to an {@link Instance} that runs as a separate process. Not thread-safe. */
final class ChildProcess {

    private static final long TIMEOUT_SECONDS = 60;

    private final Run run;
    private final History history;
    private final Process process;
    private final Thread reader;
    private final LinkedBlockingQueue<Line> responses = new LinkedBlockingQueue<>();
    private volatile long readyAt = Long.MAX_VALUE;
    private volatile boolean isExitExpected;

    ChildProcess(Run run, String classPath, List<String> arguments, Path log, History history) {
        this.run = run;
        this.history = history;
        ProcessBuilder builder = Jvm.command(Instance.class, classPath, arguments);
        builder.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        reader = new Thread(this::readOutput, "reader-" + run);
        reader.setDaemon(true);
        reader.start();
    }

    Run run() {
        return run;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    boolean isReady() {
        return readyAt != Long.MAX_VALUE;
    }

    /** Returns the {@link System#nanoTime} at which the process became ready. */
    long readyAt() {
        return readyAt;
    }

    /** Sends a command that {@link CommandHandler} understands. */
    void send(String command) {
        try {
            process.getOutputStream().write((command + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for the next response of the given kind to a command. */
    Line awaitResponse(Kind kind) {
        List<Line> others = new ArrayList<>();
        while (true) {
            Line line;
            try {
                line = responses.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                throw new IllegalStateException("The test was interrupted unexpectedly.", e);
            }
            if (line == null) {
                throw new IllegalStateException(
                        run + " did not report " + kind + " within " + TIMEOUT_SECONDS + " s, but " + others + ".");
            }
            if (line.kind() == kind) {
                return line;
            }
            others.add(line);
        }
    }

    // ---- signals

    void pause() {
        signal("STOP");
    }

    void resume() {
        signal("CONT");
    }

    void kill() {
        run.isKilled = true;
        signalAndAwaitExit("KILL");
    }

    void terminate() {
        signalAndAwaitExit("TERM");
    }

    private void signalAndAwaitExit(String signal) {
        isExitExpected = true;
        long lastAliveAt = System.nanoTime();
        signal(signal);
        try {
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                history.addViolation(run + " did not exit within " + TIMEOUT_SECONDS + " s after SIG" + signal + ".");
                process.destroyForcibly().waitFor();
            }
            reader.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException("The test was interrupted unexpectedly.", e);
        }
        run.markEnded(lastAliveAt);
    }

    private void signal(String signal) {
        try {
            int exitCode = new ProcessBuilder("sh", "-c", "kill -" + signal + " " + process.pid())
                    .inheritIO()
                    .start()
                    .waitFor();
            if (exitCode != 0) {
                throw new IllegalStateException(
                        "Failed to send SIG" + signal + " to " + run + ": kill exited with " + exitCode);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException("The test was interrupted unexpectedly.", e);
        }
    }

    // ---- output

    private void readOutput() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String text = lines.readLine(); text != null; text = lines.readLine()) {
                if (Line.isComplete(text)) {
                    onLine(Line.parse(text));
                } else if (!isExitExpected) {
                    history.addViolation(run + " printed an incomplete line: " + text);
                }
            }
        } catch (IOException | RuntimeException e) {
            history.addViolation("Failed to read the output of " + run + ": " + e);
        }
        if (!isExitExpected) {
            history.addViolation(run + " exited unexpectedly.");
        }
    }

    private void onLine(Line line) {
        if (line.kind() == Kind.READY) {
            readyAt = line.at();
        }
        history.record(run, line);
        if (line.kind() == Kind.LINKS
                || line.detail().startsWith(CommandHandler.LEASE_DETAIL) && line.kind() != Kind.HELD) {
            responses.add(line);
        }
    }
}
