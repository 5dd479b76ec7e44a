package io.coordination.sample;

import static org.assertj.core.api.Assertions.fail;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** An external program that the tests need. */
public record Program(String name, List<String> executableNames) {

    public static final Program CHROMIUM =
            new Program("chromium", List.of("chromium", "chromium-browser", "google-chrome", "google-chrome-stable"));
    public static final Program CHROMEDRIVER = new Program("chromedriver", List.of("chromedriver"));
    public static final Program PROMTOOL = new Program("promtool", List.of("promtool"));

    /** Finds the executable, and fails the test if it is missing. */
    public File find() {
        return candidates()
                .filter(Files::isExecutable)
                .findFirst()
                .map(Path::toFile)
                .orElseGet(() -> fail(missingMessage()));
    }

    /** Returns the paths to try. An explicitly configured path has no fallback, so that a typo is noticed. */
    private Stream<Path> candidates() {
        return configuredPath().map(name -> Stream.of(Path.of(name))).orElseGet(() -> candidatesOnPath());
    }

    private Optional<String> configuredPath() {
        return Optional.ofNullable(System.getProperty(name))
                .or(() -> Optional.ofNullable(System.getenv(environmentVariable())));
    }

    private Stream<Path> candidatesOnPath() {
        List<String> directories =
                List.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator));
        return executableNames.stream()
                .flatMap(executable -> directories.stream().map(directory -> Path.of(directory, executable)));
    }

    private String missingMessage() {
        return configuredPath()
                .map(path -> "The path " + path + ", which is configured for " + name + ", is not an executable.")
                .orElseGet(() ->
                        "None of " + executableNames + " is on the PATH. Install " + name + ", or set its path with -D"
                                + name + "=... or the environment variable " + environmentVariable() + ".");
    }

    private String environmentVariable() {
        return name.toUpperCase(Locale.ROOT);
    }
}
