package io.coordination.spring.internal.advice;

import io.coordination.annotation.AtomicOperation;
import io.coordination.spring.internal.annotation.CallExpression;
import io.coordination.spring.internal.annotation.MethodCall;
import io.coordination.spring.internal.election.LeaderMethod;
import io.coordination.spring.internal.job.JobMethod;
import io.coordination.spring.internal.job.ReactiveJob;
import io.coordination.spring.internal.lock.BlockingCall;
import io.coordination.spring.internal.lock.DeclaredLock;
import io.coordination.spring.internal.lock.LockedMethod;
import io.coordination.spring.internal.lock.ReactiveCall;
import io.coordination.spring.internal.lock.RunningTransaction;
import io.coordination.spring.internal.operation.BlockingOperation;
import io.coordination.spring.internal.operation.FluxOperation;
import io.coordination.spring.internal.operation.MonoOperation;
import io.coordination.spring.internal.operation.OperationGraph;
import io.coordination.spring.internal.operation.OperationMethod;
import io.coordination.spring.internal.operation.RollbackMethod;
import java.lang.reflect.Method;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * The parsed annotations of a method. A component is null if its annotation is missing or invalid.
 *
 * @param operation the operation, including the lock if there is one
 * @param declaration the operation as other operations refer to it; present even if the annotation is invalid
 */
public record AnnotatedMethod(
        @Nullable LockedMethod lock,
        @Nullable OperationMethod operation,
        @Nullable LeaderMethod leader,
        @Nullable JobMethod job,
        OperationGraph.@Nullable Declaration declaration) {

    public List<DeclaredLock> declaredLocks() {
        return lock == null ? List.of() : lock.declaredLocks();
    }

    /** Returns a call that treats the method as if it had only the locks whose conditions are true. */
    MethodCall applyConditions(Function<AnnotatedMethod, MethodCall> toCall) {
        List<DeclaredLock> all = declaredLocks();
        if (all.stream().allMatch(declared -> declared.condition() == null)) {
            return toCall.apply(this);
        }
        Map<BitSet, MethodCall> calls = new ConcurrentHashMap<>();
        return invocation -> {
            BitSet applying = new BitSet();
            for (int i = 0; i < all.size(); i++) {
                CallExpression condition = all.get(i).condition();
                applying.set(i, condition == null || condition.isTrue(invocation));
            }
            MethodCall call = calls.get(applying);
            if (call == null) {
                call = toCall.apply(
                        withLocks(applying.stream().mapToObj(all::get).toList()));
                calls.put(applying, call);
            }
            return call.run(invocation);
        };
    }

    private AnnotatedMethod withLocks(List<DeclaredLock> locks) {
        LockedMethod remaining = lock == null || locks.isEmpty()
                ? null
                : new LockedMethod(lock.method(), locks, lock.returnType(), lock.lockManager(), lock.use());
        return new AnnotatedMethod(
                remaining, operation == null ? null : operation.withLock(remaining), leader, job, declaration);
    }

    boolean isFenced() {
        return declaredLocks().stream().anyMatch(declared -> declared.options().fenced());
    }

    SelfInvocations.Annotations summarize(Method method, Class<?> targetClass) {
        AtomicOperation annotation = AnnotatedElementUtils.findMergedAnnotation(method, AtomicOperation.class);
        return new SelfInvocations.Annotations(
                declaredLocks().stream()
                        .map(declared -> new SelfInvocations.Lock(
                                declared.name(), textOf(declared.key()), textOf(declared.condition())))
                        .collect(Collectors.toSet()),
                leader == null ? null : leader.group(),
                operation != null,
                annotation == null
                        ? List.of()
                        : new RollbackMethod.Finder(annotation.rollback(), method, targetClass).candidates());
    }

    private static String textOf(@Nullable CallExpression attribute) {
        return attribute == null ? "" : attribute.expression().toStringAST();
    }

    /** Chooses how to run calls, based on the annotations and the method's return type. */
    MethodCall call(RunningTransaction transaction) {
        MethodCall call = MethodCall.PROCEED;
        if (operation != null) {
            call = switch (operation.result()) {
                case MONO -> new MonoOperation(operation);
                case FLUX -> new FluxOperation(operation);
                default -> new BlockingOperation(operation, transaction);
            };
        } else if (lock != null) {
            call = switch (lock.returnType()) {
                case MONO, FLUX -> new ReactiveCall(lock);
                default -> new BlockingCall(lock, transaction);
            };
        }
        if (job == null) {
            return restrictToLeader(call);
        }
        // Only the leader may claim a tick (a scheduled execution of the job)
        return job.locked().returnType().isPublisher()
                ? new ReactiveJob(job, call)
                : job.withCompletionReporting(restrictToLeader(job.withTickClaim(call)));
    }

    private MethodCall restrictToLeader(MethodCall call) {
        return leader == null ? call : leader.wrap(call);
    }
}
