package io.coordination.compatibility.api;

import io.coordination.Internal;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiMethod;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.CtBehavior;
import javassist.CtMember;
import javassist.Modifier;
import javassist.bytecode.Descriptor;

/**
 * Finds the changes to the API that keep a program from compiling or linking.
 *
 * @param publicTypes the names of the top-level types of the API
 */
record ApiComparison(Set<String> publicTypes) {

    private static final Pattern TOP_LEVEL_TYPE = Pattern.compile("io\\.coordination(\\.[a-z]\\w*)*\\.[A-Z]\\w*");

    /** Returns one line for each break. */
    Set<String> findBreaks(List<Path> olderJars, List<Path> newerJars) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        options.getClassPathEntries()
                .addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
        return new JarArchiveComparator(options)
                .compare(archives(olderJars), archives(newerJars)).stream()
                        .filter(this::isApi)
                        .flatMap(this::findBreaks)
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    private Stream<String> findBreaks(JApiClass type) {
        return Stream.of(
                        describe("", type),
                        namesOnlyPublicTypes(type.getSuperclass().getSuperclassOld())
                                ? describe(" superclass", type.getSuperclass())
                                : Stream.<String>empty(),
                        type.getInterfaces().stream()
                                .filter(each -> namesOnlyPublicTypes(each.getFullyQualifiedName()))
                                .flatMap(each -> describe(" " + each.getFullyQualifiedName(), each)),
                        type.getFields().stream()
                                .filter(each -> isApi(each.getOldFieldOptional()))
                                .flatMap(each -> describe(" " + each.getName(), each)),
                        type.getConstructors().stream()
                                .filter(each -> isApi(each.getOldConstructor()))
                                .flatMap(each -> describe(
                                        signature(each.getOldConstructor().orElseThrow()), each)),
                        type.getMethods().stream()
                                .filter(each -> isApi(each.getOldMethod()) || isNewWithoutDefaultValue(each))
                                .flatMap(each -> describe(
                                        signature(each.getOldMethod()
                                                .or(each::getNewMethod)
                                                .orElseThrow()),
                                        each)))
                .flatMap(breaks -> breaks)
                .map(text -> type.getFullyQualifiedName() + text);
    }

    private boolean isApi(JApiClass type) {
        return type.getOldClass()
                .filter(old -> publicTypes.contains(old.getName().replaceFirst("\\$.*", "")))
                .filter(old -> isVisible(old.getModifiers()) && !old.hasAnnotation(Internal.class))
                .isPresent();
    }

    private boolean isApi(Optional<? extends CtMember> olderMember) {
        return olderMember
                .filter(old -> isVisible(old.getModifiers()) && !old.hasAnnotation(Internal.class))
                .filter(old -> namesOnlyPublicTypes(old.getSignature() + " " + old.getGenericSignature()))
                .isPresent();
    }

    private boolean namesOnlyPublicTypes(String signature) {
        return TOP_LEVEL_TYPE
                .matcher(signature.replace('/', '.'))
                .results()
                .allMatch(type -> publicTypes.contains(type.group()));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    /** A new abstract method breaks implementations, unless it is an annotation's attribute with a default value. */
    private static boolean isNewWithoutDefaultValue(JApiMethod method) {
        return method.getOldMethod().isEmpty()
                && method.getNewMethod().orElseThrow().getAttribute("AnnotationDefault") == null;
    }

    private static String signature(CtBehavior member) {
        return " " + member.getName() + Descriptor.toString(member.getSignature());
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
