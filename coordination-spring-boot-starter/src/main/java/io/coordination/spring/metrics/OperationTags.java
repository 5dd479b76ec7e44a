package io.coordination.spring.metrics;

import io.coordination.operation.RollbackReport;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The tags used in the meters and observations of operations. */
final class OperationTags {

    static final String TIMER = "coordination.operation";

    static final String EXECUTOR = "executor";
    static final String NAME = "name";
    static final String PRIORITY = "priority";
    static final String OUTCOME = "outcome";
    static final String ERROR = "error";

    private OperationTags() {}

    /**
     * Returns the tag value for a constant. Tag values are public API, and some differ from the name of their constant.
     */
    static String of(Enum<?> constant) {
        return switch (constant.name()) {
            case "SUCCEEDED" -> "success";
            case "TIMED_OUT" -> "timeout";
            case "SHUT_DOWN" -> "shutdown";
            default -> constant.name().toLowerCase(Locale.ROOT);
        };
    }

    static String outcomeOf(RollbackReport rollback) {
        if (rollback.timedOut()) {
            return "timeout";
        }
        return rollback.failure() == null ? "success" : "failed";
    }

    /** Returns the value of the error tag, in the same format as Micrometer's meter handler. */
    static String errorOf(@Nullable Throwable failure) {
        return failure == null ? "none" : failure.getClass().getSimpleName();
    }
}
