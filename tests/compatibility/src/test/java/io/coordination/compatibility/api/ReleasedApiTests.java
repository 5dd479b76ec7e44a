package io.coordination.compatibility.api;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiMethod;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.lang.reflect.Modifier;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.ClassPool;
import javassist.CtBehavior;
import javassist.CtClass;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the types and members of the latest release with today's. See contributing/compatibility.md. */
@Tag("integration")
class ReleasedApiTests {

    /** Public in 0.1 by oversight, and not promised. No other type is ever added here. */
    private static final Pattern PUBLIC_BY_OVERSIGHT =
            Pattern.compile("io\\.coordination\\.(peer\\.(Envelope|PeerMessage|PeerWire)"
                    + "|runtime\\.(BriefSpin|InterruptibleThread|Observers|RunningBody|SecureNonces|Stepper))");

    private static final Pattern TOP_LEVEL_TYPE = Pattern.compile("io\\.coordination(\\.[a-z]\\w*)*\\.[A-Z]\\w*");

    private static List<Path> currentJars;

    @BeforeAll
    static void findJars(@TempDir Path directory) {
        currentJars = new ArrayList<>();
        for (Path built : Released.currentBuild()) {
            Path jar = Files.isDirectory(built) ? directory.resolve(currentJars.size() + ".jar") : built;
            if (!jar.equals(built)) {
                assertThat(ToolProvider.findFirst("jar")
                                .orElseThrow()
                                .run(System.out, System.err, "cf0", jar.toString(), "-C", built.toString(), "."))
                        .isZero();
            }
            currentJars.add(jar);
        }
    }

    @Test
    void programsOfTheLatestReleaseStillCompileAndLink() {
        assertThat(findBreaks(Released.latest().jars(), currentJars)).isEmpty();
    }

    @Test
    void removedTypeAndMethodAreReported(@TempDir Path directory) throws Exception {
        Path released = Path.of("released", Released.latest().name(), "coordination-test.jar");
        Path changed = Files.copy(released, directory.resolve("changed.jar"));
        try (FileSystem jar = FileSystems.newFileSystem(changed)) {
            Files.delete(jar.getPath("io/coordination/test/LeaseStoreContract.class"));
            Path file = jar.getPath("io/coordination/test/VirtualTime.class");
            CtClass type = new ClassPool(true).makeClass(new ByteArrayInputStream(Files.readAllBytes(file)));
            type.removeMethod(type.getDeclaredMethod("advance"));
            Files.write(file, type.toBytecode());
        }

        assertThat(findBreaks(List.of(released), List.of(changed)))
                .contains(
                        "io.coordination.test.LeaseStoreContract: CLASS_REMOVED",
                        "io.coordination.test.VirtualTime advance(Ljava.time.Duration;)V: METHOD_REMOVED");
    }

    private static Set<String> findBreaks(List<Path> older, List<Path> newer) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        options.getClassPathEntries()
                .addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
        List<JApiClass> types = new JarArchiveComparator(options).compare(archives(older), archives(newer));
        Set<String> promised = types.stream()
                .flatMap(type -> type.getOldClass().stream())
                .filter(type -> Modifier.isPublic(type.getModifiers()))
                .map(CtClass::getName)
                .filter(name -> !name.contains(".internal.")
                        && !PUBLIC_BY_OVERSIGHT.matcher(name).matches())
                .collect(Collectors.toSet());
        // No program can use a type or a member without the types that it names
        return types.stream()
                .flatMap(ReleasedApiTests::findBreaks)
                .filter(text ->
                        TOP_LEVEL_TYPE.matcher(text).results().allMatch(type -> promised.contains(type.group())))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<String> findBreaks(JApiClass type) {
        String name = type.getFullyQualifiedName();
        return Stream.of(
                        describe(name, type),
                        describe(name + " superclass", type.getSuperclass()),
                        type.getInterfaces().stream()
                                .flatMap(each -> describe(name + " " + each.getFullyQualifiedName(), each)),
                        type.getFields().stream().flatMap(each -> describe(name + " " + each.getName(), each)),
                        type.getConstructors().stream()
                                .filter(each -> each.getOldConstructor()
                                        .filter(old ->
                                                (old.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0)
                                        .isPresent())
                                .flatMap(each ->
                                        describe(name + signature(each.getOldConstructor(), each.getName()), each)),
                        type.getMethods().stream()
                                .filter(each -> !isNewAttributeWithDefault(each))
                                .flatMap(each -> describe(name + signature(each.getOldMethod(), each.getName()), each)))
                .flatMap(breaks -> breaks);
    }

    private static String signature(Optional<? extends CtBehavior> released, String name) {
        return " " + name
                + released.map(member -> member.getSignature().replace('/', '.'))
                        .orElse("");
    }

    private static boolean isNewAttributeWithDefault(JApiMethod method) {
        return method.getOldMethod().isEmpty()
                && method.getNewMethod().orElseThrow().getAttribute("AnnotationDefault") != null;
    }

    private static Stream<String> describe(String element, JApiCompatibility changes) {
        return changes.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                // Reported also where the class has these methods
                .filter(change ->
                        change.getType() != JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE)
                .map(change -> element + ": " + change.getType());
    }

    private static List<JApiCmpArchive> archives(List<Path> jars) {
        return jars.stream()
                .map(jar -> new JApiCmpArchive(jar.toFile(), "n.a."))
                .toList();
    }
}
