package io.coordination.compatibility.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.annotation.WithLock;
import io.coordination.test.LeaseStoreContract;
import java.io.ByteArrayInputStream;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.spi.ToolProvider;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.CtMethod;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the types in public-types.txt with those of the latest release. See contributing/compatibility.md. */
@Tag("integration")
class ReleasedApiTests {

    @TempDir
    private Path directory;

    @Test
    void apiHasOnlyTheAcceptedBreaks() throws Exception {
        ApiComparison comparison = new ApiComparison(Set.copyOf(Files.readAllLines(Path.of("public-types.txt"))));
        List<String> accepted = Files.readAllLines(Path.of("accepted-breaks.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();

        Set<String> breaks = comparison.findBreaks(Released.latest().jars(), currentJars());

        List<String> unexpected =
                breaks.stream().filter(line -> !accepted.contains(line)).toList();
        assertThat(unexpected)
                .withFailMessage(() -> "These changes break programs of the latest release. Undo them, or add them to"
                        + " tests/compatibility/accepted-breaks.txt and write an upgrade step:\n"
                        + String.join("\n", unexpected))
                .isEmpty();
        assertThat(accepted)
                .as("Each line of tests/compatibility/accepted-breaks.txt must match a break")
                .isSubsetOf(breaks);
    }

    @Test
    void onlyBreaksOfTheApiAreReported() throws Exception {
        Path released = Path.of("released", Released.latest().name(), "coordination-core.jar");
        Path changed = Files.copy(released, directory.resolve("changed.jar"));
        try (FileSystem jar = FileSystems.newFileSystem(changed)) {
            Files.delete(jar.getPath("io/coordination/lock/LockNotAcquiredException$Reason.class"));
            Files.delete(jar.getPath("io/coordination/lock/LeaseLostException.class"));
            removeMethods(jar.getPath("io/coordination/lock/LockManagerBuilder.class"));
        }
        ApiComparison comparison = new ApiComparison(Set.of(
                "io.coordination.lock.FencingListener",
                "io.coordination.lock.LockManagerBuilder",
                "io.coordination.lock.LockNotAcquiredException"));

        assertThat(comparison.findBreaks(List.of(released), List.of(changed)))
                .contains(
                        "io.coordination.lock.LockNotAcquiredException$Reason: CLASS_REMOVED",
                        "io.coordination.lock.LockManagerBuilder nodeId(java.lang.String): METHOD_REMOVED")
                .as("an unlisted type")
                .noneMatch(line -> line.contains("LeaseLostException"))
                .as("a method that returns an unlisted type")
                .noneMatch(line -> line.contains(" build("))
                .as("an @Internal method")
                .noneMatch(line -> line.contains(" fencing("));
    }

    private static void removeMethods(Path classFile) throws Exception {
        CtClass type = new ClassPool(true).makeClass(new ByteArrayInputStream(Files.readAllBytes(classFile)));
        for (CtMethod method : type.getDeclaredMethods()) {
            type.removeMethod(method);
        }
        Files.write(classFile, type.toBytecode());
    }

    /** Returns the jars of the current build. It packs the classes of a module that Maven has only compiled. */
    private List<Path> currentJars() throws URISyntaxException {
        List<Path> jars = new ArrayList<>();
        for (Class<?> type : List.of(ProcessId.class, LeaseStoreContract.class, WithLock.class)) {
            Path built = Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
            jars.add(Files.isDirectory(built) ? pack(built, directory.resolve(jars.size() + ".jar")) : built);
        }
        return jars;
    }

    private static Path pack(Path classes, Path jar) {
        assertThat(ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "cf0", jar.toString(), "-C", classes.toString(), "."))
                .isZero();
        return jar;
    }
}
