package io.coordination.journal.internal;

import java.lang.reflect.Type;
import java.util.List;

/**
 * A parameter of a durable operation.
 *
 * @param name empty if it is unknown, in which case the arguments are matched by position
 * @param formerNames the names under which earlier versions have stored its argument
 * @param isOptional whether a rollback may get null for it, because an earlier version did not have it
 */
public record Parameter(String name, List<String> formerNames, Type type, boolean isOptional) {

    public static Parameter unnamed(Type type) {
        return new Parameter("", List.of(), type, false);
    }

    public static List<Type> typesOf(List<Parameter> parameters) {
        return parameters.stream().map(Parameter::type).toList();
    }
}
