package io.coordination.spring.internal.job;

import io.coordination.annotation.OnStoreFailure;
import io.coordination.annotation.SchedulerLock;
import io.coordination.job.JobNotStartedException;
import io.coordination.job.JobSettings;
import io.coordination.job.JobTick;
import io.coordination.spring.internal.annotation.AnnotationAttributes;
import io.coordination.spring.internal.annotation.MethodCall;
import io.coordination.spring.internal.annotation.MethodNames;
import io.coordination.spring.internal.lock.DeclaredLock;
import io.coordination.spring.internal.lock.LockedMethod;
import io.coordination.spring.job.JobFinder;
import io.coordination.spring.job.ScheduledCall;
import io.coordination.spring.job.ScheduledCalls;
import io.coordination.spring.job.ScheduledMethod;
import io.coordination.spring.method.ConfiguredLocks;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;

/**
 * A method with {@code @Scheduled} and {@code @SchedulerLock}. A call from the scheduler claims its tick (the scheduled
 * execution time) before it acquires the lock. A direct call only acquires the lock.
 *
 * @param lock the lock declared by {@code @SchedulerLock}, which is one of the locks of {@code lockedMethod}
 */
public record JobMethod(LockedMethod locked, DeclaredLock lock, JobSettings settings, ScheduledCalls calls) {
    /**
     * Returns null if the method is not a job. The result must not be used if {@code attributes} reports problems
     * afterwards.
     */
    public static @Nullable JobMethod read(
            LockedMethod lockedMethod, AnnotationAttributes attributes, ScheduledCalls calls) {

        Method method = attributes.method();
        DeclaredLock lock = lockedMethod.declaredLocks().stream()
                .filter(DeclaredLock::isSchedulerLock)
                .findFirst()
                .orElse(null);
        if (lock == null) {
            return null;
        }

        SchedulerLock annotation =
                Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(method, SchedulerLock.class));
        Integer catchUp = attributes.readNumber("catchUp", annotation.catchUp(), value -> {});
        JobSettings baseSettings = JobSettings.of(lock.options().lease())
                // A job that proceeds without the store has not missed its tick
                .withRunsMissedTick(catchUp == null && lockedMethod.onStoreFailure() != OnStoreFailure.PROCEED)
                .withFiresWithoutStore(lockedMethod.onStoreFailure() != OnStoreFailure.SKIP);
        JobSettings settings = attributes.tryCreate(
                "",
                () -> baseSettings
                        .withRetriesAfterCrash(annotation.retriesAfterCrash())
                        .withCatchUp(Objects.requireNonNullElse(catchUp, 0)));
        if (AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class)
                .isEmpty()) {
            if (annotation.retriesAfterCrash() > 0 || annotation.catchUp() > 0) {
                attributes
                        .problems()
                        .add(
                                "retriesAfterCrash and catchUp need a schedule. Add @Scheduled to the method, or remove them.");
            }
            return null;
        }
        // With several permits, runs are meant to overlap
        return settings == null || lock.options().permits() > 1
                ? null
                : new JobMethod(lockedMethod, lock, settings, calls);
    }

    /** Describes the job, evaluating the key once to build its name. */
    public JobFinder.Job describe(ScheduledMethod method) {
        String name = lock.name();
        if (lock.key() != null) {
            name += " " + lock.key().evaluateKeys(new UnstartedInvocation(method));
        }
        return new JobFinder.Job(name, settings, false);
    }

    private record UnstartedInvocation(ScheduledMethod scheduled) implements MethodInvocation {

        @Override
        public Method getMethod() {
            return scheduled.method();
        }

        @Override
        public Object[] getArguments() {
            return new Object[0];
        }

        @Override
        public Object getThis() {
            return scheduled.target();
        }

        @Override
        public AccessibleObject getStaticPart() {
            return scheduled.method();
        }

        @Override
        public Object proceed() {
            throw new UnsupportedOperationException("An expression must not call the job.");
        }
    }

    /** Begins a scheduled call by claiming its tick. Returns the tick, or null if the call must be skipped. */
    public @Nullable JobTick begin(ScheduledCall call) {
        JobTick tick = call.begin(ConfiguredLocks.jobLimits(lock.options()));
        if (tick != null && !call.isClaimed() && locked.onStoreFailure() == OnStoreFailure.FAIL) {
            throw new JobNotStartedException(MethodNames.describe(locked.method()), tick);
        }
        if ((locked.returnType().isStage() || locked.returnType().isPublisher()) && !locked.abortsOnLeaseLoss()) {
            // Asynchronous work that is not aborted on lease loss runs to completion, and reports the loss only
            // afterwards
            call.markWorkDone();
        }
        return tick;
    }

    /**
     * Returns a call that runs {@code inner} if the method is invoked directly, or if the scheduled call claims its
     * tick.
     */
    public MethodCall withTickClaim(MethodCall inner) {
        return invocation -> {
            ScheduledCall call = ScheduledCall.of(invocation);
            return call == null || begin(call) != null ? inner.run(invocation) : skippedResult();
        };
    }

    /**
     * Returns the result of a skipped call. Only the scheduler and outer advice see it, so it may be null for any
     * reference type.
     */
    private @Nullable Object skippedResult() {
        Class<?> type = locked.method().getReturnType();
        return type.isPrimitive() && type != void.class
                ? Array.get(Array.newInstance(type, 1), 0)
                : locked.returnType().skippedResult();
    }

    /**
     * Returns a call that reports the completion of {@code inner}, which must already be wrapped by
     * {@link #withTickClaim}.
     */
    public MethodCall withCompletionReporting(MethodCall inner) {
        return invocation -> {
            ScheduledCall call = calls.enter(invocation);
            if (call == null) {
                return inner.run(invocation);
            }
            Object result;
            try {
                result = inner.run(invocation);
            } catch (Throwable failure) {
                call.leave();
                call.finish(failure);
                throw failure;
            }
            call.leave();
            if (result instanceof CompletionStage<?> stage) {
                Object unused = stage.whenComplete((value, failure) -> call.finish(failure));
            } else {
                call.finish(null);
            }
            return result;
        };
    }
}
