package io.coordination.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Builds the command that runs an application in a separate JVM, tuned for low memory use and fast startup. */
final class Jvm {

    private Jvm() {}

    static ProcessBuilder command(Class<?> main, String classPath, List<String> arguments) {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms96m",
                "-Xmx96m",
                "-XX:MetaspaceSize=128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dspring.backgroundpreinitializer.ignore=true",
                main.getName());
        builder.command().addAll(arguments);
        builder.environment().put("CLASSPATH", classPath);
        return builder;
    }

    /** Starts the application with the test class path. */
    static Process start(Class<?> main, List<String> arguments, Path log) throws IOException {
        ProcessBuilder builder = command(main, System.getProperty("java.class.path"), arguments);
        // Skipping bytecode verification saves a quarter of the startup time
        builder.command().addAll(1, List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
        return builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }
}
