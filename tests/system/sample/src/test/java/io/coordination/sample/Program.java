package io.coordination.sample;

import static org.assertj.core.api.Assertions.fail;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A program that is not from Maven. */
public record Program(String name, List<String> usualNames) {

    public static final Program CHROMIUM =
            new Program("chromium", List.of("chromium", "chromium-browser", "google-chrome", "google-chrome-stable"));
    public static final Program CHROMEDRIVER = new Program("chromedriver", List.of("chromedriver"));
    public static final Program PROMTOOL = new Program("promtool", List.of("promtool"));

    /** Without the program the test fails. */
    public File find() {
        return candidates()
                .filter(Files::isExecutable)
                .findFirst()
                .map(Path::toFile)
                .orElseGet(() -> fail(missing()));
    }

    /** One that was named, but is not there, is not replaced by another in silence. */
    private Stream<Path> candidates() {
        return named().map(name -> Stream.of(Path.of(name))).orElseGet(() -> onPath());
    }

    private Optional<String> named() {
        return Optional.ofNullable(System.getProperty(name)).or(() -> Optional.ofNullable(System.getenv(variable())));
    }

    private Stream<Path> onPath() {
        List<String> folders = List.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator));
        return usualNames.stream().flatMap(usual -> folders.stream().map(folder -> Path.of(folder, usual)));
    }

    private String missing() {
        return named().map(path -> "There is no program " + path + ", which was named as " + name + ".")
                .orElseGet(() -> "There is no " + String.join(", no ", usualNames) + " on the PATH. Install " + name
                        + ", or name it with -D" + name + "=... or the environment variable " + variable() + ".");
    }

    private String variable() {
        return name.toUpperCase(Locale.ROOT);
    }
}
