package io.coordination.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.util.function.SingletonSupplier;

/** Builds the command that runs an application in a separate JVM, tuned for low memory use and fast startup. */
final class Jvm {

    private static final String TEST_CLASS_PATH = System.getProperty("java.class.path");
    private static final Supplier<ClassDataArchive> ARCHIVE = SingletonSupplier.of(ClassDataArchive::prepare);

    private Jvm() {}

    /** Creates the {@link ClassDataArchive} now. The first command would otherwise do so, which takes half a minute. */
    static void prepareArchive() {
        Object unused = ARCHIVE.get();
    }

    /** Returns the command. With the test class path, it uses the {@link ClassDataArchive}. */
    static ProcessBuilder command(Class<?> main, String classPath, List<String> arguments) {
        List<String> javaArguments = new ArrayList<>(List.of("-Xms96m", "-Xmx96m", main.getName()));
        javaArguments.addAll(arguments);
        if (!classPath.equals(TEST_CLASS_PATH)) {
            return java(classPath, javaArguments);
        }
        ClassDataArchive archive = ARCHIVE.get();
        // Without -Xshare:on, the JVM would silently ignore an archive that it cannot use
        javaArguments.addAll(0, List.of("-Xshare:on", "-XX:SharedArchiveFile=" + archive.file()));
        return java(archive.classPath(), javaArguments);
    }

    /** Starts the application with the test class path. */
    static Process start(Class<?> main, List<String> arguments, Path log) throws IOException {
        ProcessBuilder builder = command(main, TEST_CLASS_PATH, arguments);
        builder.command().addAll(1, List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
        return builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    static ProcessBuilder java(String classPath, List<String> arguments) {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:MetaspaceSize=128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:SymbolTableSize=524288",
                "-Dspring.backgroundpreinitializer.ignore=true");
        builder.command().addAll(arguments);
        builder.environment().put("CLASSPATH", classPath);
        return builder;
    }
}
