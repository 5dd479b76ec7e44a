package io.coordination.operation;

import java.util.Objects;

/**
 * An operation that must finish before another one may start.
 *
 * @param id the id of the prerequisite operation
 * @param requirement the outcome required of the prerequisite
 */
public record Dependency(String id, Requirement requirement) {

    /** The outcome required of the prerequisite operation. */
    public enum Requirement {
        /** The prerequisite must succeed. Otherwise the dependent operation is skipped. */
        SUCCEEDED,
        /** The prerequisite must finish, with any outcome. */
        COMPLETED
    }

    public Dependency {
        Operation.requireValid("The id of an operation", id);
        Objects.requireNonNull(requirement, "requirement");
    }

    /** {@return a dependency on the success of an operation} */
    public static Dependency onSuccessOf(String id) {
        return new Dependency(id, Requirement.SUCCEEDED);
    }

    /** {@return a dependency on the completion of an operation, regardless of its outcome} */
    public static Dependency onEndOf(String id) {
        return new Dependency(id, Requirement.COMPLETED);
    }
}
