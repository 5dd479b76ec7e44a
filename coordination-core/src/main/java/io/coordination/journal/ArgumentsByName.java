package io.coordination.journal;

import io.coordination.journal.internal.Parameter;
import io.coordination.work.internal.IncompatibleValueException;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Matches the arguments that another version has stored to the parameters of this one. */
record ArgumentsByName(List<Parameter> parameters) {

    private static final int REMOVED = -1;

    /** Returns the names to store, or an empty string if they are unknown. */
    String storedNames() {
        return hasNames() ? parameters.stream().map(Parameter::name).collect(Collectors.joining(",")) : "";
    }

    private boolean hasNames() {
        return parameters.stream().noneMatch(parameter -> parameter.name().isEmpty());
    }

    /**
     * Returns the arguments in the order of the parameters.
     *
     * @param reader reads the stored arguments, given a parameter for each of them
     */
    List<@Nullable Object> read(String storedNames, Function<List<Parameter>, List<@Nullable Object>> reader) {
        if (storedNames.isEmpty() || !hasNames()) {
            return reader.apply(parameters);
        }
        List<Integer> positions = findPositions(List.of(storedNames.split(",")));
        List<@Nullable Object> stored = reader.apply(positions.stream()
                .map(position -> position == REMOVED ? Parameter.unnamed(Object.class) : parameters.get(position))
                .toList());
        List<@Nullable Object> arguments = new ArrayList<>();
        for (int i = 0; i < parameters.size(); i++) {
            arguments.add(
                    positions.contains(i) ? stored.get(positions.indexOf(i)) : missingArgument(parameters.get(i)));
        }
        return arguments;
    }

    /** Returns the position of the parameter of each stored argument. */
    private List<Integer> findPositions(List<String> names) {
        List<Integer> positions =
                new ArrayList<>(names.stream().map(this::positionOf).toList());
        List<Integer> unknown = IntStream.range(0, names.size())
                .filter(i -> positions.get(i) == REMOVED)
                .boxed()
                .toList();
        List<Integer> missing = IntStream.range(0, parameters.size())
                .filter(i -> !positions.contains(i))
                .boxed()
                .toList();
        if (unknown.isEmpty() || missing.isEmpty()) {
            return positions;
        }
        String storedName = names.get(unknown.getFirst());
        throw new IncompatibleValueException(
                "The stored argument " + storedName + " has no parameter, and the parameter "
                        + parameters.get(missing.getFirst()).name()
                        + " has no stored argument. If it was renamed, annotate the"
                        + " parameter with @JsonAlias(\"" + storedName + "\"). Otherwise start a version that has it.",
                null);
    }

    private int positionOf(String name) {
        int exact = parameters.stream().map(Parameter::name).toList().indexOf(name);
        return exact >= 0
                ? exact
                : IntStream.range(0, parameters.size())
                        .filter(i -> parameters.get(i).formerNames().contains(name))
                        .findFirst()
                        .orElse(REMOVED);
    }

    private static @Nullable Object missingArgument(Parameter parameter) {
        if (!parameter.isOptional()) {
            throw new IncompatibleValueException(
                    "The parameter " + parameter.name()
                            + " has no stored argument. Declare it as @Nullable or Optional,"
                            + " or start a version without it.",
                    null);
        }
        return parameter.type() instanceof ParameterizedType generic && generic.getRawType() == Optional.class
                ? Optional.empty()
                : null;
    }
}
