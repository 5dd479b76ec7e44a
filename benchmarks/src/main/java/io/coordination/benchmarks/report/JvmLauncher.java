package io.coordination.benchmarks.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts another JVM from the same Java installation, for measurements that need their own JVM. */
public final class JvmLauncher {

    private JvmLauncher() {}

    /**
     * Runs a main class and waits for it to exit.
     *
     * @param options the JVM options
     * @return the output of the process
     * @throws IllegalStateException if the process failed; the message contains its output
     */
    public static String run(String classPath, List<String> options, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-cp");
        command.add(classPath);
        command.addAll(options);
        command.add(main.getName());
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException(
                    main.getName() + " " + List.of(arguments) + " exited with " + process.exitValue() + ":\n" + output);
        }
        return output;
    }
}
