package io.coordination.spring.internal.lock;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.OnStoreFailure;
import io.coordination.annotation.WhenBusy;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockNotAcquiredException.Reason;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockSet;
import io.coordination.lock.LockSets;
import io.coordination.lock.OnLost;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.annotation.AnnotationAttributes;
import io.coordination.spring.internal.annotation.AnnotationIndex;
import io.coordination.spring.internal.annotation.ReturnType;
import io.coordination.spring.internal.annotation.Signatures;
import io.coordination.spring.job.ScheduledCall;
import io.coordination.spring.method.ConfiguredLocks;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * A method with one or more {@code @WithLock} annotations.
 *
 * @param method the method of the target class
 * @param lockManager the lock manager, looked up at the first call
 * @param use returns what fencing must know about the current call, or null
 */
public record LockedMethod(
        Method method,
        List<DeclaredLock> declaredLocks,
        ReturnType returnType,
        Supplier<DistributedLockManager> lockManager,
        Supplier<@Nullable Object> use) {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /**
     * Returns the locks that an attempt of a call must acquire, or null if there is nothing to lock. A retry takes over
     * the minimum holds of the failed attempt, if they would make it skip.
     */
    public @Nullable LockSet beginAttempt(MethodInvocation invocation) {
        LockSet resolved = resolveLocks(invocation);
        if (resolved == null) {
            return null;
        }
        Object currentUse = use.get();
        LockSet locks = currentUse == null ? resolved : resolved.withOptions(options -> options.withUse(currentUse));
        FailedAttempt retried = FailedAttempt.beginNext(invocation, locks);
        return retried == null || !locks.waitAtMost().isZero()
                ? locks
                : LockSets.takeOverMinimumHolds(
                        retried.lease(), locks, resource -> shouldSkipWhenBusy(resource.name()));
    }

    /** Notes that the method has failed under its lease, so that a retry of this call is not skipped. */
    public void onAttemptFailed(MethodInvocation invocation, Lease lease, Throwable failure) {
        boolean maySkip = onStoreFailure() == OnStoreFailure.SKIP || maySkipWhenBusy();
        // Spring subscribes to the same publisher for each tick. Only in a job does that differ from a retry.
        boolean mayBeNextTick = returnType.isPublisher()
                && ScheduledCall.of(invocation) == null
                && AnnotationIndex.isPresent(method, List.of(Scheduled.class));
        if (maySkip && !mayBeNextTick) {
            FailedAttempt.remember(invocation, lease, failure);
        }
    }

    /** If two annotations name the same resource, the options of the first one apply. */
    private @Nullable LockSet resolveLocks(MethodInvocation invocation) {
        DeclaredLock first = declaredLocks.get(0);
        List<Resource> firstResources = first.resources(invocation);
        if (declaredLocks.size() == 1 && firstResources.size() == 1) {
            // Fast path: the common case needs no map and no sorting
            return LockSet.of(firstResources.get(0), first.options());
        }
        Map<Resource, LockOptions> optionsByResource = new HashMap<>();
        for (int i = 0; i < declaredLocks.size(); i++) {
            DeclaredLock lock = declaredLocks.get(i);
            for (Resource resource : i == 0 ? firstResources : lock.resources(invocation)) {
                optionsByResource.putIfAbsent(resource, lock.options());
            }
        }
        if (optionsByResource.isEmpty()) {
            return null;
        }
        return LockSet.of(
                optionsByResource.keySet(), resource -> Objects.requireNonNull(optionsByResource.get(resource)));
    }

    /** Whether a call that finds a lock busy may still run later. */
    public boolean mayWait() {
        return !maySkipWhenBusy()
                && declaredLocks.stream()
                        .noneMatch(lock -> Duration.ZERO.equals(lock.options().waitAtMost()));
    }

    private boolean maySkipWhenBusy() {
        return declaredLocks.stream().anyMatch(lock -> lock.whenBusy() == WhenBusy.SKIP);
    }

    public boolean abortsOnLeaseLoss() {
        return declaredLocks.stream().anyMatch(lock -> lock.options().onLost() == OnLost.INTERRUPT);
    }

    /** Returns the strictest policy of all locks, because a store failure leaves the call without any of them. */
    public OnStoreFailure onStoreFailure() {
        return declaredLocks.stream()
                .map(DeclaredLock::onStoreFailure)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /**
     * Returns whether to skip a call that failed to acquire a lock. Logs each skipped call, and notifies a job that it
     * will not run. A retry is never skipped, because its caller would take that for a success.
     */
    public boolean shouldSkip(LockNotAcquiredException failure, MethodInvocation invocation) {
        ScheduledCall scheduled = ScheduledCall.of(invocation);
        if (scheduled != null && !shouldProceed(failure)) {
            scheduled.onLockNotAcquired(failure.reason());
        }
        FailedAttempt retried = FailedAttempt.find(invocation);
        if (retried != null) {
            failure.addSuppressed(retried.failure());
            FailedAttempt.remember(invocation, retried.lease(), retried.failure());
            return false;
        }
        boolean isSkipped = switch (failure.reason()) {
            case BUSY -> shouldSkipWhenBusy(failure.resource().name());
            case STORE_UNAVAILABLE -> onStoreFailure() == OnStoreFailure.SKIP;
            case FULL, SHUT_DOWN -> false;
        };
        if (isSkipped && failure.reason() == Reason.BUSY) {
            log.debug("{} was skipped: the lock {} is busy", method, failure.resource());
        } else if (isSkipped) {
            log.warn("{} was skipped: {}", method, failure.getMessage());
        }
        return isSkipped;
    }

    /** Returns normally only if the call may run without the lock that it failed to acquire. */
    public void proceedOrThrow(LockNotAcquiredException failure) {
        if (!shouldProceed(failure)) {
            throw failure;
        }
        log.warn("{} runs without its lock because onStoreFailure is PROCEED: {}", method, failure.getMessage());
    }

    private boolean shouldProceed(LockNotAcquiredException failure) {
        return failure.reason() == Reason.STORE_UNAVAILABLE && onStoreFailure() == OnStoreFailure.PROCEED;
    }

    /**
     * A call is skipped only if all annotations with this lock name specify SKIP. If a decorator of the lock manager
     * has changed the name, all annotations must specify it.
     */
    private boolean shouldSkipWhenBusy(String name) {
        List<DeclaredLock> locksWithName =
                declaredLocks.stream().filter(lock -> lock.name().equals(name)).toList();
        return (locksWithName.isEmpty() ? declaredLocks : locksWithName)
                .stream().allMatch(lock -> lock.whenBusy() == WhenBusy.SKIP);
    }

    /** Reads the annotations. The result must not be used if {@code attributes} reports problems afterwards. */
    public static LockedMethod read(
            List<WithLock> annotations,
            AnnotationAttributes attributes,
            ConfiguredLocks configuredLocks,
            Supplier<DistributedLockManager> lockManager,
            Supplier<@Nullable Object> use) {
        Method method = attributes.method();
        List<DeclaredLock> declaredLocks = annotations.stream()
                .map(annotation -> DeclaredLock.read(annotation, attributes, configuredLocks))
                .toList();
        LockedMethod lockedMethod = new LockedMethod(
                method, declaredLocks, ReturnType.of(method, attributes.targetClass()), lockManager, use);
        lockedMethod.checkPolicies(attributes.problems());
        return lockedMethod;
    }

    private void checkPolicies(List<String> problems) {
        if (maySkipWhenBusy()) {
            checkCanSkip("whenBusy", problems);
        }
        if (onStoreFailure() == OnStoreFailure.SKIP) {
            checkCanSkip("onStoreFailure", problems);
        }
        if (onStoreFailure() == OnStoreFailure.PROCEED
                && (returnType.isPublisher() || AnnotatedElementUtils.hasAnnotation(method, AtomicOperation.class))) {
            problems.add("onStoreFailure: an operation, a Mono, a Flux or a Flow cannot run without its lock."
                    + " Set onStoreFailure to FAIL or SKIP on the method.");
        }
    }

    private void checkCanSkip(String attribute, List<String> problems) {
        if (!returnType.canSkip() && ReturnType.findProblem(method) == null) {
            problems.add("a skipped call has no value for its return type, which is "
                    + Signatures.returnType(method).getSimpleName()
                    + ". Return void, Optional, Mono, Flux, a nullable Kotlin type, or a CompletionStage of Void or Optional, or set "
                    + attribute + " to FAIL on the method.");
        }
    }
}
