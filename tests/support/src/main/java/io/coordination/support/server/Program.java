package io.coordination.support.server;

import static org.assertj.core.api.Assertions.fail;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Locates an installed program that a test runs. */
public final class Program {

    private Program() {}

    /**
     * Finds a program, and fails the test if it is missing.
     *
     * @param installHint installation instructions for the failure message
     * @param names the possible executable names; the first is also the name of the property or environment variable
     *     that overrides the path
     */
    public static Path find(String installHint, String... names) {
        return search(names)
                .orElseGet(() -> fail("None of " + String.join(", ", names) + " was found on the PATH. " + installHint
                        + ", or set its path with -D" + names[0] + "=... or the environment variable "
                        + toEnvironmentVariable(names[0]) + "."));
    }

    static Optional<Path> search(String... names) {
        return findCandidates(names)
                .flatMap(file -> Stream.of(file, Path.of(file + ".exe")))
                .filter(Files::isExecutable)
                .map(Path::toAbsolutePath)
                .findFirst();
    }

    /** Returns the output of the program for {@code --version}, including its errors. */
    public static String version(Path program) throws IOException {
        Process process = new ProcessBuilder(program.toString(), "--version")
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static String toEnvironmentVariable(String name) {
        return name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private static Stream<Path> findCandidates(String... names) {
        String configuredPath = Optional.ofNullable(System.getProperty(names[0]))
                .orElse(System.getenv(toEnvironmentVariable(names[0])));
        if (configuredPath != null) {
            return Stream.of(Path.of(configuredPath));
        }
        // Servers are installed in /usr/sbin, which is not always on the PATH
        List<String> folders = Stream.concat(
                        Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator)),
                        Stream.of("/usr/sbin"))
                .toList();
        return Stream.of(names).flatMap(name -> folders.stream().map(path -> Path.of(path, name)));
    }
}
