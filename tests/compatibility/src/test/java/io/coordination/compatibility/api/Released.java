package io.coordination.compatibility.api;

import io.coordination.ProcessId;
import io.coordination.annotation.WithLock;
import io.coordination.test.VirtualTime;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A release of the starter, and the part of the compatibility test program that covers the API added in that release.
 * Only the {@link #latest} release has jars.
 */
record Released(String name) {

    private static final Path FOLDER = Path.of("released");
    private static final String PROGRAM_PACKAGE = Released.class.getPackageName() + ".program";

    /** Returns all releases, oldest first. */
    static List<Released> all() {
        return list(FOLDER).stream()
                .map(folder -> new Released(folder.getFileName().toString()))
                .toList();
    }

    /** Each release has passed the tests against the one before it, so the latest has the API of them all. */
    static Released latest() {
        List<Released> all = all();
        return all.get(all.size() - 1);
    }

    /**
     * Returns the package of the program for this release: {@code program} for the first release,
     * {@code program.since02} for 0.2, and so on.
     */
    String programPackage() {
        return all().indexOf(this) == 0 ? PROGRAM_PACKAGE : PROGRAM_PACKAGE + ".since" + name.replace(".", "");
    }

    /** Returns the values of {@code coordination.defaults} that a program of this release may have. */
    List<String> setsOfDefaults() {
        return Files.exists(FOLDER.resolve(name).resolve("description-v2.txt")) ? List.of("v1", "v2") : List.of("v1");
    }

    List<Path> programSources() {
        return list(Path.of("src/test/java", programPackage().split("\\."))).stream()
                .filter(Files::isRegularFile)
                .toList();
    }

    List<Path> jars() {
        return list(FOLDER.resolve(name)).stream()
                .filter(file -> file.toString().endsWith(".jar"))
                .toList();
    }

    private static List<Path> list(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The names of all top-level types, public or not. */
    Set<String> types() {
        Set<String> names = new TreeSet<>();
        for (Path jar : jars()) {
            try (JarFile jarFile = new JarFile(jar.toFile())) {
                jarFile.stream()
                        .map(entry -> entry.getName())
                        .filter(name -> name.endsWith(".class") && !name.contains("$") && !name.contains("-info"))
                        .forEach(name -> names.add(name.replace(".class", "").replace('/', '.')));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return names;
    }

    /** Returns the test class path, with the released jars in place of the current build. */
    List<Path> classPath() {
        Set<Path> current = currentBuild();
        Stream<Path> others = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(entry -> !current.contains(entry));
        return Stream.concat(jars().stream(), others).toList();
    }

    /** Returns the jars of the current build, or its directories of classes before they have been packaged. */
    static Set<Path> currentBuild() {
        return Stream.of(ProcessId.class, VirtualTime.class, WithLock.class)
                .map(Released::location)
                .collect(Collectors.toSet());
    }

    private static Path location(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
