package io.coordination.tutorial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * The project directory that a reader of the tutorial would create. It uses the tutorial's files and commands, with
 * free ports substituted for the fixed ones.
 */
final class Project {

    private static final Pattern PORT = Pattern.compile("\\b(8080|8081|9092)\\b");

    private final Path folder;
    private final Map<Integer, Integer> ports;
    private final String libraries;

    /** @param ports the free port to use for each port in the tutorial */
    Project(Path folder, Map<Integer, Integer> ports) throws IOException {
        this.folder = folder;
        this.ports = ports;
        this.libraries = Files.readString(Path.of("target/runtime.classpath")).strip();
        // Suppress curl's progress meter, which a reader would not see on a terminal
        Files.writeString(folder.resolve(".curlrc"), "no-progress-meter\nnoproxy = localhost\n");
    }

    /** Applies the step's file changes and compiles the sources as Spring Boot's parent POM would. */
    void build(Step step) throws IOException {
        for (Step.Change change : step.changes()) {
            Path file = folder.resolve(change.file());
            Files.createDirectories(file.getParent());
            if (change.appends()) {
                Files.writeString(file, withFreePorts(change.text()), APPEND);
            } else {
                Files.writeString(file, withFreePorts(change.text()));
            }
        }
        List<String> arguments = new ArrayList<>(List.of("-parameters", "-proc:none", "-Xlint:deprecation", "-Werror"));
        arguments.addAll(
                List.of("-cp", libraries, "-d", folder.resolve("classes").toString()));
        try (Stream<Path> sources = Files.list(folder.resolve("src/main/java/shop"))) {
            sources.forEach(source -> arguments.add(source.toString()));
        }
        var errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(status).as(errors.toString(UTF_8)).isZero();
    }

    Program startShop(String name, String... arguments) throws IOException {
        var builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:MetaspaceSize=128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:SymbolTableSize=524288",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "-Dspring.backgroundpreinitializer.ignore=true",
                // Shorter than in the tutorial, because Database pauses a purchase whenever a test needs more time
                "-Dshop.payment-delay=1s");
        builder.command().add("shop.ShopApplication");
        Stream.of(arguments).map(this::withFreePorts).forEach(builder.command()::add);
        builder.environment()
                .put("CLASSPATH", String.join(File.pathSeparator, libraries, "classes", "src/main/resources"));
        return new Program(name, builder.directory(folder.toFile()));
    }

    Program startShell(String script) throws IOException {
        var builder = new ProcessBuilder("bash", "-c", withFreePorts(script));
        builder.environment().put("CURL_HOME", folder.toString());
        return new Program("shell", builder.directory(folder.toFile()));
    }

    private String withFreePorts(String text) {
        return PORT.matcher(text).replaceAll(port -> String.valueOf(ports.get(Integer.valueOf(port.group()))));
    }
}
