package io.coordination.journal;

import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.List;

/**
 * The record that the body of a step may have begun. An attempt is one run of an outermost operation. Its first step, the root, is that operation,
 * and the durable operations within it follow.
 *
 * @param id the id of the attempt, and the position of the step in six digits
 * @param attemptId for the body and the rollback; the first id of a step whose rollback is repeated in a later attempt
 * @param hasId whether no other step may have this name and operation id
 * @param key empty if it has none
 * @param locks under which the step runs; its own come first
 * @param arguments JSON; empty if no rollback needs them
 * @param fingerprint of the arguments; empty without an id
 */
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

    /** The largest position of a step. */
    public static final int LAST_POSITION = 999_999;

    private static final int DIGITS = 6;

    /** {@return the id of a step} */
    public static String idOf(String attempt, int position) {
        return attempt + Integer.toString(LAST_POSITION + 1 + position).substring(1);
    }

    /** {@return the attempt to which a step belongs} */
    public static String attemptOf(String stepId) {
        return stepId.substring(0, stepId.length() - DIGITS);
    }

    public boolean isRoot() {
        return id.endsWith("000000");
    }

    /** A copy in another attempt. */
    Intent copy(String newId, boolean takesId, boolean needsRollback) {
        return new Intent(
                newId,
                attemptId,
                name,
                operationId,
                takesId,
                key,
                locks,
                arguments,
                fingerprint,
                needsRollback,
                rollbackTimeout);
    }
}
