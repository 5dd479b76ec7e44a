package io.coordination.operation;

import io.coordination.time.Moment;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Takes the effects of a step of the {@link Lifecycle}. Called during the step, and done after it. */
interface Effects {

    void begun(Turn turn, Moment now);

    /** The caller is to be told the outcome. */
    void told(Turn turn, Ending how, @Nullable Object result);

    void stop(Turn turn, Throwable why);

    void stopRollback(Turn turn);

    /** The body or the rollback has been told to leave, and does not. */
    void abandoned(Turn turn, Moment now);

    /** The body has left, and the transaction of the caller has not ended. */
    void awaitsTransaction(Turn turn);

    /** The operation is over. Its caller is to be told the outcome as well, unless it has been. */
    void settled(Turn turn, OperationReport report);

    /** Nothing has moved for a while although operations are queued. */
    void stalled(Duration since, Moment now);

    /** An operation has waited long only for a slot. At most once. */
    void shortOfSlots();

    void wakeAt(long nanos);
}
