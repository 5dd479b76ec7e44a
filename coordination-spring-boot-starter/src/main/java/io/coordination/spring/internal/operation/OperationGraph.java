package io.coordination.spring.internal.operation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The dependencies between the annotated operations of an application, by name. */
public final class OperationGraph {

    /**
     * An annotated operation, as other operations refer to it.
     *
     * @param hasId whether an expression defines its id
     * @param dependsOn the names of the annotated operations that must run first
     */
    public record Declaration(String name, boolean hasId, List<String> dependsOn) {}

    private record LocatedDeclaration(String location, Declaration operation) {}

    private final List<LocatedDeclaration> declarations = new ArrayList<>();
    private final Map<String, List<LocatedDeclaration>> byName = new TreeMap<>();

    public void add(String location, Declaration operation) {
        LocatedDeclaration declared = new LocatedDeclaration(location, operation);
        declarations.add(declared);
        byName.computeIfAbsent(operation.name(), name -> new ArrayList<>()).add(declared);
    }

    /** Returns the location of the first operation, or null if there are none. */
    public @Nullable String firstLocation() {
        return declarations.isEmpty() ? null : declarations.get(0).location();
    }

    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        for (LocatedDeclaration declared : declarations) {
            for (String dependency : declared.operation().dependsOn()) {
                String dependencyErrorMessage = dependencyErrorMessage(declared.operation(), dependency);
                if (dependencyErrorMessage != null) {
                    problems.add(declared.location() + ": " + dependencyErrorMessage);
                }
            }
        }
        Set<String> visited = new HashSet<>();
        byName.keySet().forEach(name -> findCycles(name, new ArrayList<>(), visited, problems));
        return problems;
    }

    private @Nullable String dependencyErrorMessage(Declaration operation, String dependency) {
        List<LocatedDeclaration> declarationsWithName = byName.get(dependency);
        if (declarationsWithName == null) {
            return "dependsOn = \"" + dependency + "\" is not the name of an annotated operation; known operations: "
                    + String.join(", ", byName.keySet())
                    + ". To refer to the id of another operation, write a SpEL expression over the arguments.";
        }
        if (operation.hasId()
                && declarationsWithName.stream()
                        .anyMatch(declaration -> declaration.operation().hasId())) {
            return null;
        }
        return "dependsOn = \"" + dependency + "\" refers to the operation with that name and the same id, but "
                + (operation.hasId() ? "that operation has no id" : "this operation has no id")
                + ". Give both an id, such as id = \"#order.id\".";
    }

    /** Searches depth-first. There are few names, so the recursion cannot overflow the stack. */
    private void findCycles(String name, List<String> path, Set<String> visited, List<String> problems) {
        List<LocatedDeclaration> declarationsWithName = byName.get(name);
        int start = path.indexOf(name);
        if (start >= 0 && declarationsWithName != null) {
            String cycle = String.join(" -> ", path.subList(start, path.size())) + " -> " + name;
            problems.add(declarationsWithName.get(0).location() + ": the operation depends on itself: " + cycle
                    + ". Remove one of these from dependsOn.");
            return;
        }
        if (declarationsWithName == null || visited.contains(name)) {
            return;
        }
        path.add(name);
        declarationsWithName.stream()
                .flatMap(declaration -> declaration.operation().dependsOn().stream())
                .distinct()
                .sorted()
                .forEach(dependency -> findCycles(dependency, path, visited, problems));
        path.removeLast();
        visited.add(name);
    }
}
