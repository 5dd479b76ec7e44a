package io.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Verifies that the diagram in contributing/code.md matches the actual package dependencies. */
abstract class PackageDiagramRules {

    private static final Pattern ARROW = Pattern.compile("(?m)^ *(\\w+) --> (\\w+(?: & \\w+)*)$");
    private static final String ROOT = "io.coordination.";

    /** Packages that every other package may use, and that the diagram therefore omits. */
    private static final Set<String> SHARED_PACKAGES = Set.of("time", "runtime");

    @Test
    void diagramMatchesPackageDependencies() throws IOException {
        SortedMap<String, SortedSet<String>> documentedDependencies = new TreeMap<>();
        for (MatchResult arrow : ARROW.matcher(Files.readString(Path.of("..", "contributing/code.md")))
                .results()
                .toList()) {
            documentedDependencies.put(
                    arrow.group(1), new TreeSet<>(Set.of(arrow.group(2).split(" & "))));
        }

        assertThat(documentedDependencies).isEqualTo(actualDependencies());
    }

    private static SortedMap<String, SortedSet<String>> actualDependencies() {
        SortedMap<String, SortedSet<String>> actualDependencies = new TreeMap<>();
        for (JavaClass from : ProductClasses.CORE_AND_STARTER) {
            for (Dependency dependency : from.getDirectDependenciesFromSelf()) {
                String source = topLevelPackageOf(from);
                String target = topLevelPackageOf(dependency.getTargetClass());
                boolean belongsInDiagram = !source.isEmpty()
                        && !target.isEmpty()
                        && !source.equals(target)
                        && !SHARED_PACKAGES.contains(target);
                if (belongsInDiagram) {
                    actualDependencies
                            .computeIfAbsent(source, key -> new TreeSet<>())
                            .add(target);
                }
            }
        }
        return actualDependencies;
    }

    /** Returns the first package name below the root, or an empty string for the root package and external types. */
    private static String topLevelPackageOf(JavaClass type) {
        String name = type.getPackageName() + ".";
        return name.startsWith(ROOT) && name.length() > ROOT.length()
                ? name.substring(ROOT.length(), name.indexOf('.', ROOT.length()))
                : "";
    }
}
