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
 * Submits operations: waits for queue capacity, joins operations with the same id, and explains rejections.
 *
 * @param offerTimeout how long to wait for queue capacity; zero if a full queue rejects immediately
 * @param idSequence the sequence for generating the ids of operations that have none
 */
record OperationSubmitter(
        OperationCall.Owner owner,
        StepLock steps,
        CallingThreads threads,
        OperationOptions defaultOptions,
        OperationSurroundings surroundings,
        @Nullable DistributedLockManager locks,
        Duration offerTimeout,
        Duration stallThreshold,
        AtomicLong idSequence) {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    <T extends @Nullable Object> OperationCall<T> create(Operation<T> operation, boolean boundToThread) {
        OperationOptions options = operation.options(defaultOptions);
        String explicitId = operation.id();
        String id = explicitId == null ? operation.name() + "#" + idSequence.incrementAndGet() : explicitId;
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
        } catch (RuntimeException | Error failure) {
            log.error("Failed to capture the context for operation {}; it runs without one", id, failure);
            return Surrounding.NONE;
        }
    }

    /**
     * Queues either all of the given operations or none. Returns their handles, or the handles of the operations that
     * they join.
     */
    List<OperationHandle<?>> submit(List<OperationCall<?>> calls) {
        OperationCall<?> outer = threads.current();
        List<OperationHandle<?>> handles = new ArrayList<>(calls);
        Admission admission = steps.step((now, after) -> admitOrWait(calls, handles, outer, after));
        if (admission instanceof Refused refused) {
            throw reject((OperationCall<?>) refused.turn(), refused);
        }
        return handles;
    }

    /**
     * Returns the operation with the same id that the call joins, or null if there is none. The caller must hold the
     * executor's lock.
     */
    @Nullable
    OperationCall<?> joinTarget(OperationCall<?> call) {
        boolean joins = call.options.whenDuplicate() == WhenDuplicate.JOIN && !steps.shutdown.rejectsSubmissions;
        Turn other = joins ? steps.lifecycle.turns.registry.find(call.id) : null;
        return other != null && call.operation.mayJoin(other.operation) ? (OperationCall<?>) other : null;
    }

    private Admission admitOrWait(
            List<OperationCall<?>> calls,
            List<OperationHandle<?>> handles,
            @Nullable OperationCall<?> outer,
            StepEffects after) {
        long remaining = offerTimeout.toNanos();
        while (true) {
            // Check on every iteration: an operation to join may have been submitted during the wait.
            List<OperationCall<?>> added = new ArrayList<>(calls.size());
            for (int i = 0; i < calls.size(); i++) {
                OperationCall<?> joinTarget = joinTarget(calls.get(i));
                handles.set(i, joinTarget == null ? calls.get(i) : joinTarget);
                if (joinTarget == null) {
                    added.add(calls.get(i));
                }
            }
            Admission admission = added.isEmpty() ? new Admission.Entered() : admit(added, outer, after);
            boolean waits = outer == null
                    && remaining > 0
                    && admission instanceof Refused refused
                    && refused.reason() == Reason.QUEUE_FULL;
            if (!waits) {
                if (remaining < offerTimeout.toNanos()) {
                    // The step's timestamp predates the wait. Use the current time, so that an operation that starts
                    // now reports its full waiting time.
                    steps.lifecycle.endStep(steps.time.now(), after);
                }
                return admission;
            }
            try {
                remaining = steps.awaitProgress(remaining);
            } catch (InterruptedException e) {
                InterruptibleThread.interruptAgain();
                return admission;
            }
        }
    }

    private Admission admit(List<OperationCall<?>> calls, @Nullable OperationCall<?> outer, StepEffects after) {
        if (steps.shutdown.rejectsSubmissions) {
            return new Refused(calls.get(0), Reason.SHUT_DOWN, List.of());
        }
        Moment now = steps.time.now();
        Admission admission = steps.lifecycle.turns.admit(calls, outer, now.nanos());
        if (outer != null && admission instanceof Admission.Entered) {
            if (outer.submitted == null) {
                outer.submitted = new UntrackedWaitDetector(outer, stallThreshold);
            }
            after.wakeAt(outer.submitted.add(calls, now.nanos()));
        }
        return admission;
    }

    OperationRejectedException reject(OperationCall<?> call, Refused refused) {
        OperationRejectedException exception = new OperationRejectedException(
                call.id,
                refused.reason(),
                refused.path(),
                "The operation " + call + " was rejected: " + describe(refused));
        log.debug("{} was rejected: {}", call, exception.getMessage());
        steps.observers.add(observer -> observer.rejected(call.name(), exception));
        steps.observers.dispatch();
        return exception;
    }

    private String describe(Refused refused) {
        TurnRules rules = steps.lifecycle.turns.registry.rules;
        String executor = rules.executor();
        return switch (refused.reason()) {
            case QUEUE_FULL ->
                "the queue of " + executor + " is full: " + describeCapacity(rules)
                        + ". Submit it again later, increase the queue capacity, or set when-full to wait.";
            case DUPLICATE ->
                refused.turn().options.whenDuplicate() == WhenDuplicate.JOIN
                        ? "an operation with the same id is running with different arguments." + " Use a different id."
                        : "an operation with the same id has not finished yet."
                                + " Use a different id, or set whenDuplicate to join or replace the existing"
                                + " operation.";
            case CYCLE -> "it would depend on itself: " + DependencyOrder.formatPath(refused.path()) + ".";
            case UNKNOWN_DEPENDENCY ->
                "it depends on " + refused.path().get(1)
                        + ", which is unknown. Submit the dependency first, or submit both together with"
                        + " submitAll; ids of finished operations are retained only for a limited time.";
            case SHUT_DOWN -> executor + " is shutting down.";
            case EVICTED -> "it was evicted by an operation with a higher priority.";
        };
    }

    private static String describeCapacity(TurnRules rules) {
        int reserved = rules.reservedForCritical();
        return "it holds " + rules.capacity() + " operations"
                + (reserved == 0 ? "" : ", with " + reserved + " of its places reserved for critical operations");
    }
}
