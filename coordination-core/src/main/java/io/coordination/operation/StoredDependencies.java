package io.coordination.operation;

import io.coordination.operation.internal.StoredSuccesses;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Satisfies dependencies with the successes of durable operations on any instance. */
record StoredDependencies(StepLock stepLock, Supplier<@Nullable StoredSuccesses> journal) {

    /**
     * Takes the dependencies that the journal decides away from the scheduler. Reads the journal only for those that
     * would otherwise fail the call.
     *
     * @param batch the ids of the operations that are submitted together
     * @param reject creates the exception for a call that has already been admitted
     */
    void resolve(OperationTask call, Set<String> batch, Function<Admission.Refused, RuntimeException> reject) {
        if (call.dependencies.isEmpty()) {
            return;
        }
        List<Dependency> unmet = stepLock.runLocked(() -> call.dependencies.stream()
                .filter(dependency -> !batch.contains(dependency.id())
                        && !stepLock.lifecycle.scheduler.mayBeMet(dependency, call, stepLock.time.nanos()))
                .toList());
        StoredSuccesses successes = unmet.isEmpty() ? null : journal.get();
        if (successes == null) {
            return;
        }
        Set<Dependency> remaining = new LinkedHashSet<>(call.dependencies);
        unmet.forEach(remaining::remove);
        if (call.operation.hasNonBlockingCaller()) {
            call.dependencyCheck = () -> findMissing(call, unmet, successes).ifPresent(missing -> {
                throw toException(call, missing, reject);
            });
        } else {
            findMissing(call, unmet, successes)
                    .ifPresent(missing -> remaining.addAll(unmet.subList(unmet.indexOf(missing), unmet.size())));
        }
        call.dependencies = List.copyOf(remaining);
    }

    /** A repeated durable call needs no dependency, because it only gets its stored result. */
    private static Optional<Dependency> findMissing(
            OperationTask call, List<Dependency> unmet, StoredSuccesses successes) {
        return unmet.stream()
                .filter(dependency -> !successes.contains(dependency.id(), call.callerContext))
                .findFirst()
                .filter(missing -> call.operation.interceptor() == null
                        || !successes.contains(call.operation.name(), call.id, call.callerContext));
    }

    private RuntimeException toException(
            OperationTask call, Dependency missing, Function<Admission.Refused, RuntimeException> reject) {
        OperationScheduler scheduler = stepLock.lifecycle.scheduler;
        long now = stepLock.time.nanos();
        Optional<SkipCause> failure = stepLock.runLocked(() -> Optional.ofNullable(
                scheduler.registry.isKnownTo(call, missing.id(), now)
                        ? scheduler.findSkipCause(missing, call, now)
                        : null));
        return failure.isPresent()
                ? failure.get().toException()
                : reject.apply(new Admission.Refused(
                        call, OperationRejectedException.Reason.UNKNOWN_DEPENDENCY, List.of(call.id, missing.id())));
    }
}
