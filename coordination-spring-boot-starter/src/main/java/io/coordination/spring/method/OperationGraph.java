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
     * An annotated operation as others refer to it.
     *
     * @param hasId whether its id is given by an expression
     * @param dependsOn names of the annotated operations that come first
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

    /** Null if there are no operations. */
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
            return "dependsOn = \"" + first + "\" is not the name of an annotated operation; known are "
                    + String.join(", ", byName.keySet())
                    + ". For the id of another operation write a SpEL expression over the arguments.";
        }
        if (operation.hasId()
                && named.stream().anyMatch(each -> each.operation().hasId())) {
            return null;
        }
        return "dependsOn = \"" + first + "\" stands for the operation of that name with the same id, but "
                + (operation.hasId() ? "that one has none" : "this one has none")
                + ". Give both an id, such as id = \"#order.id\".";
    }

    /** Depth first. Names are few, so the stack is deep enough. */
    private void search(String name, List<String> path, Set<String> done, List<String> problems) {
        List<Declared> named = byName.get(name);
        int start = path.indexOf(name);
        if (start >= 0 && named != null) {
            String circle = String.join(" -> ", path.subList(start, path.size())) + " -> " + name;
            problems.add(named.get(0).place() + ": the operation depends on itself: " + circle
                    + ". Take one of these out of dependsOn.");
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
