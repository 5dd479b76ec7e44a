package io.coordination.state;

import io.coordination.CoordinationException;
import java.util.List;

/** Thrown when a state definition is invalid. The message lists all problems. */
public final class InvalidDefinitionException extends CoordinationException {

    private static final long serialVersionUID = 1;

    @SuppressWarnings("serial") // List.copyOf returns a serializable list
    private final List<String> problems;

    InvalidDefinitionException(String name, List<String> problems) {
        super("The state definition \"" + name + "\" is invalid:\n- " + String.join("\n- ", problems), null);
        this.problems = List.copyOf(problems);
    }

    public List<String> problems() {
        return problems;
    }
}
