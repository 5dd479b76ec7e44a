package io.coordination.benchmarks.loopback;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A child JVM that can be killed. Each line that it prints must consist of a keyword and a {@link System#nanoTime}
 * value.
 */
public final class ChildProcess implements Closeable {

    private static final List<String> JAVA_COMMAND =
            List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m", "-XX:+UseSerialGC");

    private final Process process;

    /** The time at which each keyword was last printed. */
    private final Map<String, Long> lastPrintedAt = new ConcurrentHashMap<>();

    /**
     * Starts the process, and returns when it has printed {@code READY}.
     *
     * @param options the JVM options
     */
    public ChildProcess(List<String> options, Class<?> mainClass, List<String> arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(JAVA_COMMAND);
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass.getName()));
        command.addAll(arguments);
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Thread reader = new Thread(this::readOutput, "reader");
        reader.setDaemon(true);
        reader.start();
        Await.until(() -> lastPrintedAt.containsKey("READY"), mainClass.getSimpleName() + " is ready");
    }

    private void readOutput() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] words = line.split(" ");
                lastPrintedAt.put(words[0], Long.parseLong(words[1]));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns when the keyword was last printed, on the machine's monotonic clock, or {@link Long#MIN_VALUE} if it
     * never was.
     */
    public long lastPrintedAt(String keyword) {
        return lastPrintedAt.getOrDefault(keyword, Long.MIN_VALUE);
    }

    public void sendLine() throws IOException {
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
    }

    /** Kills the process immediately, like {@code kill -9}. */
    public void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
