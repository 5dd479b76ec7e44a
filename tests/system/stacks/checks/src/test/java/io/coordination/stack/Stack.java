package io.coordination.stack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** A version of Spring Boot and its libraries, as resolved by the module {@code boot-<name>}. */
enum Stack {
    UNSUPPORTED,
    OLDEST,
    JACKSON2,
    NEWEST;

    private static final Map<Path, Path> JARS_BY_DIRECTORY = new ConcurrentHashMap<>();

    /** Returns the name in lower case, which is also the node id of the stack's shop. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The class path of the application. */
    List<Path> runtimeClassPath() {
        return Stream.concat(Stream.of(OLDEST.target("classes")), libraries("runtime"))
                .toList();
    }

    /** The class path of the application's tests. */
    List<Path> testClassPath() {
        return Stream.concat(Stream.of(OLDEST.target("test-classes"), OLDEST.target("classes")), libraries("test"))
                .toList();
    }

    private Path target(String file) {
        return Path.of("..", "boot-" + this, "target", file);
    }

    private Stream<Path> libraries(String scope) {
        try {
            return Stream.of(Files.readString(target(scope + ".classpath"))
                            .strip()
                            .split(File.pathSeparator))
                    .map(Path::of)
                    .map(library -> Files.isDirectory(library)
                            ? JARS_BY_DIRECTORY.computeIfAbsent(library, Stack::packJar)
                            : library);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Packs a classes directory into a jar, because {@code mvn test} resolves the project's modules to
     * {@code target/classes} instead of jars.
     */
    private static Path packJar(Path classes) {
        Path jar = Path.of("target", classes.getParent().getParent().getFileName() + ".jar");
        int status = ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(
                        System.out,
                        System.err,
                        "--create",
                        "--no-compress",
                        "--file",
                        jar.toString(),
                        "-C",
                        classes.toString(),
                        ".");
        assertThat(status).as("the exit status of jar for %s", classes).isZero();
        return jar;
    }
}
