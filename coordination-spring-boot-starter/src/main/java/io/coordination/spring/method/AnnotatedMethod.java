package io.coordination.spring.method;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The annotations of a method, as read. A part is null if the annotation is missing or wrong.
 *
 * @param operation has the lock too, if there is one
 * @param declared the operation as other operations refer to it; there also if the annotation is wrong
 */
record AnnotatedMethod(
        @Nullable LockedMethod lock,
        @Nullable OperationMethod operation,
        @Nullable LeaderMethod leader,
        @Nullable JobMethod job,
        OperationGraph.@Nullable Declaration declared) {

    List<DeclaredLock> declaredLocks() {
        return lock == null ? List.of() : lock.declared();
    }

    /** How calls run: it depends on the annotations, and on what the method returns. */
    MethodCall call(RunningTransaction transaction) {
        MethodCall call = MethodCall.PROCEED;
        if (operation != null) {
            call = switch (operation.result()) {
                case MONO -> new MonoOperation(operation);
                case FLUX -> new FluxOperation(operation);
                default -> new BlockingOperation(operation, transaction);
            };
        } else if (lock != null) {
            call = switch (lock.result()) {
                case MONO, FLUX -> new ReactiveCall(lock);
                default -> new BlockingCall(lock, transaction);
            };
        }
        if (job == null) {
            return onLeader(call);
        }
        // Only the leader may claim a tick
        return job.locked().result().isPublisher()
                ? new ReactiveJob(job, call)
                : job.reporting(onLeader(job.claiming(call)));
    }

    private MethodCall onLeader(MethodCall call) {
        return leader == null ? call : leader.around(call);
    }
}
