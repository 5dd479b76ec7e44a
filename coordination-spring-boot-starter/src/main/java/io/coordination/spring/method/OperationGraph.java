package io.coordination.spring.method;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The dependencies between the annotated operations of an application, by name. */
final class OperationGraph {

    /**
     * An annotated operation, as other operations refer to it.
     *
     * @param hasId whether an expression defines its id
     * @param dependsOn the names of the annotated operations that must run first
     */
    record Declaration(String name, boolean hasId, List<String> dependsOn) {}

    private record Declared(String place, Declaration operation) {}

    private final List<Declared> all = new ArrayList<>();
    private final Map<String, List<Declared>> byName = new TreeMap<>();

    void add(String place, Declaration operation) {
        Declared declared = new Declared(place, operation);
        all.add(declared);
        byName.computeIfAbsent(operation.name(), name -> new ArrayList<>()).add(declared);
    }

    /** Returns the location of the first operation, or null if there are none. */
    @Nullable
    String firstPlace() {
        return all.isEmpty() ? null : all.get(0).place();
    }

    List<String> problems() {
        List<String> problems = new ArrayList<>();
        for (Declared declared : all) {
            for (String first : declared.operation().dependsOn()) {
                String objection = objection(declared.operation(), first);
                if (objection != null) {
                    problems.add(declared.place() + ": " + objection);
                }
            }
        }
        Set<String> done = new HashSet<>();
        byName.keySet().forEach(name -> search(name, new ArrayList<>(), done, problems));
        return problems;
    }

    private @Nullable String objection(Declaration operation, String first) {
        List<Declared> named = byName.get(first);
        if (named == null) {
            return "dependsOn = \"" + first + "\" is not the name of an annotated operation; known operations: " + String.join(", ", byName.keySet()) + ". To refer to the id of another operation, write a SpEL expression over the arguments.";
        }
        if (operation.hasId()
                && named.stream().anyMatch(each -> each.operation().hasId())) {
            return null;
        }
        return "dependsOn = \"" + first + "\" refers to the operation with that name and the same id, but " + (operation.hasId() ? "that operation has no id" : "this operation has no id") + ". Give both an id, such as id = \"#order.id\".";
    }

    /** Searches depth-first. There are few names, so the recursion cannot overflow the stack. */
    private void search(String name, List<String> path, Set<String> done, List<String> problems) {
        List<Declared> named = byName.get(name);
        int start = path.indexOf(name);
        if (start >= 0 && named != null) {
            String circle = String.join(" -> ", path.subList(start, path.size())) + " -> " + name;
            problems.add(named.get(0).place() + ": the operation depends on itself: " + circle + ". Remove one of these from dependsOn.");
            return;
        }
        if (named == null || done.contains(name)) {
            return;
        }
        path.add(name);
        named.stream()
                .flatMap(each -> each.operation().dependsOn().stream())
                .distinct()
                .sorted()
                .forEach(first -> search(first, path, done, problems));
        path.remove(path.size() - 1);
        done.add(name);
    }
}
