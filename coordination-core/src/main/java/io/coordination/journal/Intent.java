package io.coordination.journal;

import io.coordination.Internal;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.List;

/**
 * The journal record that is written before a step runs, and states that its body may have begun. An attempt is one run
 * of an outermost operation. Its first step, the root, is that operation, followed by the durable operations nested in
 * it.
 *
 * @param id the attempt id followed by the six-digit position of the step
 * @param attemptId the id exposed to the body and the rollback; for a step whose rollback is repeated in a later
 *     attempt, its original id
 * @param hasId whether the name and operation id must be unique among all steps
 * @param key the operation key; empty if there is none
 * @param locks the locks that are held while the step runs, starting with the step's own lock
 * @param arguments the arguments as JSON, followed by headers; empty if there are neither
 * @param fingerprint the fingerprint of the arguments; empty if the step has no id
 * @hidden
 */
@Internal
public record Intent(
        String id,
        String attemptId,
        String name,
        String operationId,
        boolean hasId,
        String key,
        List<Resource> locks,
        String arguments,
        String fingerprint,
        boolean hasRollback,
        Duration rollbackTimeout) {

    /** The maximum position of a step within an attempt. */
    public static final int MAX_POSITION = 999_999;

    private static final int POSITION_DIGITS = 6;

    /** {@return the id of a step} */
    public static String stepIdOf(String attempt, int position) {
        return attempt + Integer.toString(MAX_POSITION + 1 + position).substring(1);
    }

    /** {@return the id of the attempt to which a step belongs} */
    public static String attemptIdOf(String stepId) {
        return stepId.substring(0, stepId.length() - POSITION_DIGITS);
    }

    public boolean isRoot() {
        return id.endsWith("000000");
    }

    /**
     * Returns a step that only holds the result of this root, in place of arguments. The root's end record has to wait
     * for the caller's transaction, so a crash would lose a result in that record.
     */
    Intent toResultStep(String result) {
        String stepId = stepIdOf(attemptIdOf(id), MAX_POSITION);
        return new Intent(stepId, stepId, name, operationId, false, "", List.of(), result, "", false, rollbackTimeout);
    }

    boolean isResultOfRoot() {
        return id.endsWith(Integer.toString(MAX_POSITION));
    }

    /** Returns a copy for use in another attempt. */
    Intent copy(String newId, boolean claimsId, boolean needsRollback) {
        return new Intent(
                newId,
                attemptId,
                name,
                operationId,
                claimsId,
                key,
                locks,
                arguments,
                fingerprint,
                needsRollback,
                rollbackTimeout);
    }
}
