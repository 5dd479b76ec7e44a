package io.coordination;

import static io.coordination.ProductClasses.topLevelClassOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Verifies that the types in public-types.txt exist, and that they are separate from the internal types. */
abstract class PublicApiRules {

    private static final List<String> MODULES =
            List.of("coordination-core", "coordination-spring-boot-starter", "coordination-test");

    private static final Pattern INTERNAL_PACKAGE = Pattern.compile("\\.internal\\b");
    private static final Pattern PUBLIC_DECLARATION = Pattern.compile("(?m)^public ");
    private static final Pattern ANNOTATION = Pattern.compile("(?m)^ *@Internal\\b");
    private static final Pattern TAG = Pattern.compile("\\* @hidden\\b");
    private static final Pattern TAG_AND_ANNOTATION = Pattern.compile("\\* @hidden\\s+\\*/\\s+@Internal\\b");

    private static final Set<String> LISTED =
            read(Path.of("../tests/compatibility/public-types.txt")).lines().collect(Collectors.toSet());

    /** The types that another package can refer to, including nested ones. */
    private static final List<JavaClass> VISIBLE_TYPES =
            ProductClasses.ALL.stream().filter(PublicApiRules::isVisibleType).toList();

    @Test
    void listedTypesArePublicAndNotInternal() {
        Set<String> api = topLevelTypes()
                .filter(type -> !isInternal(type))
                .map(JavaClass::getName)
                .collect(Collectors.toSet());

        assertNoProblems(
                LISTED.stream()
                        .filter(name -> !api.contains(name))
                        .map(
                                name -> name
                                        + " is listed in tests/compatibility/public-types.txt, so it must exist, be public, and not be internal."));
    }

    @Test
    void onlyReleasedTypesAreMarkedInternal() throws IOException {
        Set<String> released = releasedFiles();

        assertNoProblems(ProductClasses.ALL.stream()
                .filter(type -> type.isAnnotatedWith(Internal.class))
                .filter(type -> !released.contains(type.getName().replace('.', '/') + ".class"))
                .map(type -> type.getName() + " is marked @Internal, but is in no release. A new type must go into an"
                        + " `internal` package instead."));
    }

    @Test
    void javadocHidesExactlyWhatIsMarkedInternal() {
        assertNoProblems(topLevelTypes()
                .filter(type -> !isKotlin(type) && !hasMatchingTags(type))
                .map(type -> "In " + type.getName() + ", @Internal and @hidden must go together. End the Javadoc with"
                        + " @hidden directly above each @Internal, and on each public type nested in an @Internal"
                        + " type, but nowhere else."));
    }

    @Test
    void apiExposesNoInternalTypes() {
        assertNoProblems(VISIBLE_TYPES.stream()
                .filter(type -> LISTED.contains(topLevelClassOf(type).getName()))
                .flatMap(type -> Stream.concat(
                        findExposedInternals(type.getName(), typesInDeclaration(type)),
                        type.getMembers().stream()
                                .filter(member -> isVisible(member) && !member.isAnnotatedWith(Internal.class))
                                .flatMap(member ->
                                        findExposedInternals(member.getFullName(), typesInSignature(member))))));
    }

    private static Stream<String> findExposedInternals(String declaration, Stream<JavaClass> types) {
        return types.map(JavaClass::getBaseComponentType)
                .filter(type -> ProductClasses.ALL.contain(type.getName()) && isInternal(type))
                .map(type -> declaration + " is part of the API, so it must not expose the internal type "
                        + type.getName() + ". If only the library calls a member, mark that member @Internal.");
    }

    private static Stream<JavaClass> typesInDeclaration(JavaClass type) {
        return Stream.of(
                        type.getSuperclass().stream(), type.getInterfaces().stream(), type.getTypeParameters().stream())
                .<JavaType>flatMap(types -> types)
                .flatMap(declared -> declared.getAllInvolvedRawTypes().stream());
    }

    private static Stream<JavaClass> typesInSignature(JavaMember member) {
        return Stream.concat(
                member.getAllInvolvedRawTypes().stream(),
                member instanceof JavaCodeUnit code ? code.getExceptionTypes().stream() : Stream.empty());
    }

    /** The Javadoc tool of JDK 17 shows the nested types of a hidden type, unless each has the tag too. */
    private static boolean hasMatchingTags(JavaClass type) {
        String source = sourceOf(type);
        long annotations = ANNOTATION.matcher(source).results().count();
        long nestedTypes = type.isAnnotatedWith(Internal.class)
                ? VISIBLE_TYPES.stream()
                        .filter(other -> other.getName().startsWith(type.getName() + "$"))
                        .count()
                : 0;
        return TAG_AND_ANNOTATION.matcher(source).results().count() == annotations
                && TAG.matcher(source).results().count() == annotations + nestedTypes;
    }

    private static Stream<JavaClass> topLevelTypes() {
        return VISIBLE_TYPES.stream().filter(JavaClass::isTopLevelClass);
    }

    private static boolean isVisibleType(JavaClass type) {
        return isVisible(type)
                && !type.isAnonymousClass()
                && type.getEnclosingClass().map(PublicApiRules::isVisibleType).orElse(true);
    }

    private static boolean isVisible(HasModifiers element) {
        Set<JavaModifier> modifiers = element.getModifiers();
        return (modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED))
                && !modifiers.contains(JavaModifier.SYNTHETIC);
    }

    /** Kotlin compiles its internal declarations to public classes, so only their source shows the difference. */
    private static boolean isInternal(JavaClass type) {
        return INTERNAL_PACKAGE.matcher(type.getPackageName()).find()
                || topLevelClassOf(type).isAnnotatedWith(Internal.class)
                || isKotlin(type) && !PUBLIC_DECLARATION.matcher(sourceOf(type)).find();
    }

    private static boolean isKotlin(JavaClass type) {
        return type.isAnnotatedWith("kotlin.Metadata");
    }

    private static String sourceOf(JavaClass type) {
        String folder = type.getPackageName().replace('.', '/');
        String file = topLevelClassOf(type).getSourceCodeLocation().getSourceFileName();
        return read(MODULES.stream()
                .map(module -> Path.of("..", module, "src/main/java", folder, file))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new AssertionError(type.getName() + " has no source file. Run `mvn clean`.")));
    }

    private static Set<String> releasedFiles() throws IOException {
        Set<String> names = new HashSet<>();
        try (Stream<Path> files = Files.walk(Path.of("../tests/compatibility/released"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".jar")).toList()) {
                try (JarFile jar = new JarFile(file.toFile())) {
                    jar.stream().forEach(entry -> names.add(entry.getName()));
                }
            }
        }
        return names;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void assertNoProblems(Stream<String> problems) {
        List<String> sorted = problems.distinct().sorted().toList();
        assertThat(sorted).withFailMessage(() -> String.join("\n", sorted)).isEmpty();
    }
}
