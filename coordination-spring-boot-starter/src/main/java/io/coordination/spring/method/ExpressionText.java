package io.coordination.spring.method;

import java.lang.reflect.Method;

/**
 * An expression as it is written in an annotation.
 *
 * @param owner the lock or operation, for error messages
 */
record ExpressionText(String attribute, String owner, String text, Method method) {

    /** The call fails: one shared value for all such calls would be slow, or would hide a mistake. */
    IllegalArgumentException refused(String what) {
        return new IllegalArgumentException("The " + attribute + " \"" + text + "\" of the " + owner + " " + what
                + " for this call of " + MethodNames.inWords(method)
                + ". It must be a value that tells one from another, such as an id.");
    }

    @Override
    public String toString() {
        return attribute + " = \"" + text + "\"";
    }
}
