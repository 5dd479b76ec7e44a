package io.coordination.operation;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockSet;
import io.coordination.operation.Admission.Refused;
import io.coordination.operation.OperationRejectedException.Reason;
import io.coordination.operation.OperationSurroundings.Surrounding;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits operations: waits for a place in the queue, joins operations of the same id, or says why one is refused.
 *
 * @param waitForRoom zero if a full queue refuses at once
 * @param numbers for the ids of operations that have none
 */
record Submission(
        OperationCall.Owner owner,
        StepLock steps,
        CallingThreads threads,
        OperationOptions defaultOptions,
        OperationSurroundings surroundings,
        @Nullable DistributedLockManager locks,
        Duration waitForRoom,
        Duration stallThreshold,
        AtomicLong numbers) {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    <T extends @Nullable Object> OperationCall<T> create(Operation<T> operation, boolean boundToThread) {
        OperationOptions options = operation.options(defaultOptions);
        String given = operation.id();
        String id = given == null ? operation.name() + "#" + numbers.incrementAndGet() : given;
        LockSet lock = operation.lock();
        return new OperationCall<>(
                owner,
                operation,
                id,
                boundToThread ? threads.missingKey(operation.key()) : operation.key(),
                options,
                boundToThread,
                surrounding(id, operation),
                lock == null ? null : new CallLease(operation, options, lock, locks),
                steps.time.now());
    }

    private Surrounding surrounding(String id, Operation<?> operation) {
        try {
            return surroundings.of(id, operation);
        } catch (RuntimeException | Error failed) {
            log.error("The operation {} has no surrounding, as creating it failed", id, failed);
            return Surrounding.NONE;
        }
    }

    /** Returns the handles: of these operations, or of those that they join. All are queued, or none. */
    List<OperationHandle<?>> enter(List<OperationCall<?>> calls) {
        OperationCall<?> within = threads.current();
        List<OperationHandle<?>> handles = new ArrayList<>(calls);
        Admission admission = steps.step((now, after) -> enterOrWait(calls, handles, within, after));
        if (admission instanceof Refused refused) {
            throw refuse((OperationCall<?>) refused.turn(), refused);
        }
        return handles;
    }

    /** The operation with the same id that this one joins; null if there is none. Under the lock of the executor. */
    @Nullable
    OperationCall<?> joined(OperationCall<?> call) {
        boolean joins = call.options.whenDuplicate() == WhenDuplicate.JOIN && !steps.shutDown.refuses;
        Turn other = joins ? steps.lifecycle.turns.book.find(call.id) : null;
        return other != null && call.operation.mayJoin(other.operation) ? (OperationCall<?>) other : null;
    }

    private Admission enterOrWait(
            List<OperationCall<?>> calls,
            List<OperationHandle<?>> handles,
            @Nullable OperationCall<?> within,
            AfterStep after) {
        long left = waitForRoom.toNanos();
        while (true) {
            // Checked each time: an operation to join may have been submitted during the wait.
            List<OperationCall<?>> added = new ArrayList<>(calls.size());
            for (int i = 0; i < calls.size(); i++) {
                OperationCall<?> joined = joined(calls.get(i));
                handles.set(i, joined == null ? calls.get(i) : joined);
                if (joined == null) {
                    added.add(calls.get(i));
                }
            }
            Admission admission = added.isEmpty() ? new Admission.Entered() : admit(added, within, after);
            boolean waits = within == null
                    && left > 0
                    && admission instanceof Refused refused
                    && refused.reason() == Reason.QUEUE_FULL;
            if (!waits) {
                if (left < waitForRoom.toNanos()) {
                    // The step began before the wait. An operation that begins now has waited until now.
                    steps.lifecycle.endStep(steps.time.now(), after);
                }
                return admission;
            }
            try {
                left = steps.awaitMove(left);
            } catch (InterruptedException e) {
                InterruptibleThread.interruptAgain();
                return admission;
            }
        }
    }

    private Admission admit(List<OperationCall<?>> calls, @Nullable OperationCall<?> within, AfterStep after) {
        if (steps.shutDown.refuses) {
            return new Refused(calls.get(0), Reason.SHUT_DOWN, List.of());
        }
        Moment now = steps.time.now();
        Admission admission = steps.lifecycle.turns.admit(calls, within, now.nanos());
        if (within != null && admission instanceof Admission.Entered) {
            if (within.submitted == null) {
                within.submitted = new UnseenWaits(within, stallThreshold);
            }
            after.wakeAt(within.submitted.add(calls, now.nanos()));
        }
        return admission;
    }

    OperationRejectedException refuse(OperationCall<?> call, Refused refused) {
        OperationRejectedException exception = new OperationRejectedException(
                call.id,
                refused.reason(),
                refused.path(),
                "The operation " + call + " was refused: " + inWords(refused));
        log.debug("{} was refused: {}", call, exception.getMessage());
        steps.observers.add(observer -> observer.rejected(call.name(), exception));
        steps.observers.tell();
        return exception;
    }

    private String inWords(Refused refused) {
        TurnRules rules = steps.lifecycle.turns.book.rules;
        String executor = rules.executor();
        return switch (refused.reason()) {
            case QUEUE_FULL ->
                "the queue of " + executor + " is full: " + size(rules)
                        + ". Submit it again later, enlarge the queue, or set when-full to wait.";
            case DUPLICATE ->
                refused.turn().options.whenDuplicate() == WhenDuplicate.JOIN
                        ? "an operation of this id is running with other arguments. Use another id."
                        : "an operation of this id is not over yet. Use another id, or say with whenDuplicate"
                                + " that this one joins or replaces that one.";
            case CYCLE -> "it would depend on itself: " + DependencyOrder.inWords(refused.path()) + ".";
            case UNKNOWN_DEPENDENCY ->
                "it depends on " + refused.path().get(1)
                        + ", which is not known. Give that one before, or together with this one by submitAll; ids of"
                        + " operations that are over are forgotten after a while.";
            case SHUT_DOWN -> executor + " is shutting down.";
            case EVICTED -> "it made room for a more urgent one.";
        };
    }

    private static String size(TurnRules rules) {
        int reserved = rules.reservedForCritical();
        return "it takes " + rules.capacity() + " operations"
                + (reserved == 0 ? "" : ", the last " + reserved + " of them only if they are critical");
    }
}
