package io.coordination.spring.internal.annotation;

import java.lang.reflect.Method;

/**
 * An expression as written in an annotation.
 *
 * @param owner describes the lock or operation in error messages
 */
public record ExpressionText(String attribute, String owner, String text, Method method) {

    public static final String CONDITION = "condition";

    /**
     * Creates the exception that fails a call whose expression has an invalid value. Falling back to one shared value
     * for all such calls would be slow, or would hide a mistake.
     */
    IllegalArgumentException invalidValueException(String problem) {
        return invalidValueException(problem, "It must be a value that distinguishes calls, such as an id.");
    }

    /** Proposes a constant only if the text cannot mean an argument, because all calls would share that constant. */
    String syntaxAdvice() {
        if (Signatures.parameterCount(method) == 0 && !text.contains("#") && !text.contains("{")) {
            return "Put a constant in single quotes: \"'" + text.replace("'", "") + "'\".";
        }
        return "Refer to an argument as #name or #name.property, and put only fixed text in single quotes, as in "
                + (attribute.equals(CONDITION) ? "\"#type == 'order'\"." : "\"'order-' + #id\".");
    }

    /** @param problem says whether the value is null or blank */
    IllegalArgumentException missingValueException(String problem) {
        String key = text.matches("[\\w#.?()]+") ? text : "(" + text + ")";
        return owner.startsWith("lock ")
                ? invalidValueException(
                        problem,
                        "It must be a value that distinguishes calls, such as an id. If such a call needs no lock, add condition = \""
                                + key + "?.toString()?.isBlank() == false\".")
                : invalidValueException(problem);
    }

    IllegalArgumentException invalidValueException(String problem, String remedy) {
        return new IllegalArgumentException("The " + attribute + " \"" + text + "\" of the " + owner + " " + problem
                + " for this call of " + MethodNames.describe(method) + ". " + remedy);
    }

    @Override
    public String toString() {
        return attribute + " = \"" + text + "\"";
    }
}
