package io.coordination.operation;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockSet;
import io.coordination.lock.LockSets;
import io.coordination.operation.Admission.Refused;
import io.coordination.operation.OperationRejectedException.Reason;
import io.coordination.operation.OperationSurroundings.Surrounding;
import io.coordination.operation.internal.WorksForOperation;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.LogText;
import io.coordination.work.internal.CallerContext;
import io.coordination.work.internal.WorkContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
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
        OperationCall.Runner runner,
        StepLock stepLock,
        CallingThreadRegistry threads,
        OperationOptions defaultOptions,
        OperationSurroundings surroundings,
        WorkContext workContext,
        @Nullable DistributedLockManager locks,
        Duration offerTimeout,
        AtomicLong idSequence,
        StoredDependencies storedDependencies) {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    /** @param key the key to acquire; null if there is none, or the caller already holds it */
    <T extends @Nullable Object> OperationCall<T> create(
            Operation<T> requested, @Nullable String key, boolean boundToThread) {
        LockSet requestedLocks = requested.lock();
        Operation<T> operation = requestedLocks == null || locks == null
                ? requested
                : requested.withLocks(LockSets.configure(locks, requestedLocks));
        OperationOptions options = operation.options(defaultOptions);
        String explicitId = operation.id();
        String id = explicitId == null ? operation.name() + "#" + idSequence.incrementAndGet() : explicitId;
        LockSet lock = operation.lock();
        // A recovery and a repeated rollback restore the context of the original call
        boolean isForEarlierCall =
                operation.body instanceof WorksForOperation || operation.body instanceof RollbackRetry;
        CallerContext caller = isForEarlierCall ? CallerContext.NONE : workContext.saveCaller();
        OperationCall<T> call = new OperationCall<>(
                runner,
                stepLock,
                operation,
                id,
                key,
                options,
                boundToThread,
                captureContext(id, operation),
                lock == null ? null : new CallLease(operation, options, lock, locks),
                stepLock.time.now());
        call.callerContext = caller;
        return call;
    }

    void resolveStoredDependencies(List<OperationCall<?>> calls) {
        if (calls.size() > 1 || !calls.get(0).dependencies.isEmpty()) {
            Set<String> ids = calls.stream().map(call -> call.id).collect(Collectors.toSet());
            calls.forEach(call -> storedDependencies.resolve(call, ids, refused -> reportRejection(call, refused)));
        }
    }

    private Surrounding captureContext(String id, Operation<?> operation) {
        try {
            return surroundings.of(
                    operation.body instanceof WorksForOperation<?> other ? other.operationId() : id, operation);
        } catch (RuntimeException | Error failure) {
            log.error("Failed to capture the context for operation {}; it runs without one", LogText.of(id), failure);
            return Surrounding.NONE;
        }
    }

    /**
     * Queues either all of the given operations or none. Returns their handles, or the handles of the operations that
     * they join.
     */
    List<OperationHandle<?>> submit(List<OperationCall<?>> calls) {
        resolveStoredDependencies(calls);
        OperationCall<?> outer = threads.current();
        List<OperationHandle<?>> handles = new ArrayList<>(calls);
        Admission admission = stepLock.runStep((now, effects) -> admitOrWait(calls, handles, outer, effects));
        if (admission instanceof Refused rejection) {
            throw reportRejection((OperationCall<?>) rejection.task(), rejection);
        }
        return handles;
    }

    /**
     * Returns the operation with the same id that the call joins, or null if there is none. The caller must hold the
     * executor's lock.
     */
    @Nullable
    OperationCall<?> joinTarget(OperationCall<?> call) {
        boolean canJoin = call.options.whenDuplicate() == WhenDuplicate.JOIN && !stepLock.shutdown.rejectsSubmissions;
        OperationTask other = canJoin ? stepLock.lifecycle.scheduler.registry.find(call.id) : null;
        return other != null && call.operation.mayJoin(other.operation) && call.isOfSameTenant(other)
                ? (OperationCall<?>) other
                : null;
    }

    private Admission admitOrWait(
            List<OperationCall<?>> calls,
            List<OperationHandle<?>> handles,
            @Nullable OperationCall<?> outer,
            StepEffects effects) {
        long remaining = offerTimeout.toNanos();
        while (true) {
            // Check on every iteration: an operation to join may have been submitted during the wait.
            List<OperationCall<?>> newCalls = new ArrayList<>(calls.size());
            for (int i = 0; i < calls.size(); i++) {
                OperationCall<?> joinTarget = joinTarget(calls.get(i));
                handles.set(i, joinTarget == null ? calls.get(i) : joinTarget);
                if (joinTarget == null) {
                    newCalls.add(calls.get(i));
                }
            }
            Admission admission = newCalls.isEmpty() ? new Admission.Accepted() : admit(newCalls, outer);
            boolean shouldWait = outer == null
                    && remaining > 0
                    && admission instanceof Refused rejection
                    && rejection.reason() == Reason.QUEUE_FULL;
            if (!shouldWait) {
                if (remaining < offerTimeout.toNanos()) {
                    // The step's timestamp predates the wait. Use the current time, so that an operation that starts
                    // now reports its full waiting time.
                    stepLock.lifecycle.endStep(stepLock.time.now(), effects);
                }
                return admission;
            }
            try {
                remaining = stepLock.awaitProgress(remaining);
            } catch (InterruptedException e) {
                InterruptibleThread.interruptAgain();
                return admission;
            }
        }
    }

    private Admission admit(List<OperationCall<?>> calls, @Nullable OperationCall<?> outer) {
        if (stepLock.shutdown.rejectsSubmissions) {
            return new Refused(calls.get(0), Reason.SHUT_DOWN, List.of());
        }
        return stepLock.lifecycle.scheduler.admit(calls, outer, stepLock.time.nanos());
    }

    OperationRejectedException reportRejection(OperationCall<?> call, Refused rejection) {
        OperationRejectedException exception = new OperationRejectedException(
                call.id,
                rejection.reason(),
                rejection.path(),
                "The operation " + call + " was rejected: " + describe(rejection));
        log.debug("{} was rejected: {}", call, exception.getMessage());
        stepLock.addEvent(observer -> observer.rejected(call.name(), exception));
        stepLock.events.run();
        return exception;
    }

    private String describe(Refused rejection) {
        SchedulingRules rules = stepLock.lifecycle.scheduler.registry.rules;
        String executor = rules.executorName();
        return switch (rejection.reason()) {
            case QUEUE_FULL ->
                "the queue of " + executor + " is full: " + describeCapacity(rules)
                        + ". Submit it again later, increase the queue capacity, or set when-full to wait.";
            case DUPLICATE ->
                switch (rejection.task().options.whenDuplicate()) {
                    case JOIN ->
                        "an operation with the same id is running with different arguments, or for another tenant."
                                + " Use a different id.";
                    case REPLACE ->
                        "an operation with the same id has not finished yet. It cannot be replaced if it has"
                                + " started, or belongs to another tenant. Use a different id.";
                    case REJECT ->
                        "an operation with the same id has not finished yet."
                                + " Use a different id, or set whenDuplicate to join or replace the existing"
                                + " operation.";
                };
            case CYCLE -> "it would depend on itself: " + DependencyOrder.formatPath(rejection.path()) + ".";
            case UNKNOWN_DEPENDENCY ->
                "it depends on " + rejection.path().get(1)
                        + ", which is unknown. Submit the dependency first, or submit both together with"
                        + " submitAll; ids of finished operations are retained only for a limited time."
                        + " An operation on another instance counts if it is durable and has succeeded for the same tenant.";
            case SHUT_DOWN -> executor + " is shutting down.";
            case EVICTED -> "it was evicted by an operation with a higher priority.";
        };
    }

    private static String describeCapacity(SchedulingRules rules) {
        int reserved = rules.reservedForCritical();
        return "it holds " + rules.capacity() + " operations"
                + (reserved == 0 ? "" : ", with " + reserved + " of that capacity reserved for critical operations");
    }
}
