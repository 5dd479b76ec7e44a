package io.coordination.operation;

import io.coordination.lock.Lease;
import io.coordination.operation.OperationInterceptor.Result;
import io.coordination.operation.internal.CommittingCall;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Exposes an {@link OperationCall} to its interceptor. */
record CallView(OperationCall<?> call) implements CommittingCall {

    @Override
    public OperationContext context() {
        return call;
    }

    @Override
    public Operation<?> operation() {
        return call.operation;
    }

    @Override
    public OperationOptions options() {
        return call.options;
    }

    @Override
    public String id() {
        return call.id;
    }

    @Override
    public boolean isAsync() {
        return call.operation.isAsync();
    }

    @Override
    public @Nullable InterceptedCall outer() {
        return call.saga instanceof OperationCall<?> saga ? new CallView(saga) : null;
    }

    @Override
    public @Nullable OperationInterceptor interceptor() {
        return call.interceptor;
    }

    @Override
    public OperationInterceptor interceptIfAbsent(OperationInterceptor interceptor) {
        return call.owner.withLock(() -> {
            OperationInterceptor effective = Objects.requireNonNullElse(call.interceptor, interceptor);
            call.interceptor = effective;
            return effective;
        });
    }

    @Override
    public void markAsRollback() {
        call.owner.withLock(() -> call.isRollback = true);
    }

    @Override
    public boolean isRollingBack() {
        return call.runningRollback != null;
    }

    @Override
    public boolean isInTransaction() {
        return call.owner.withLock(() -> call.unregisterTransaction != null);
    }

    @Override
    public boolean hasSucceeded() {
        return call.owner.withLock(() -> call.requireRun().hasSucceeded());
    }

    @Override
    public boolean beginCommit() {
        call.owner.awaitNested(call);
        return call.owner.withLock(() -> {
            OperationRun run = call.requireRun();
            run.commit.isRecorded = run.commit.isSucceeding() || run.beginCommit(new Result(null, null));
            return run.commit.isRecorded;
        });
    }

    @Override
    public boolean tryBeginCommit(@Nullable Object value, @Nullable Throwable failure) {
        return call.owner.withLock(() -> call.requireRun().beginCommit(new Result(value, failure)));
    }

    @Override
    public Commit commitState() {
        return call.owner.withLock(() -> call.requireRun().commit.state);
    }

    @Override
    public void onCommitEnded(Commit state) {
        call.owner.runStep((now, effects) -> {
            call.requireRun().commit.end(state);
            effects.wakeAt(call.requireRun().wakeAt());
            return state;
        });
    }

    @Override
    public void shareLease(Lease lease) {
        call.owner.shareLease(call, lease);
    }

    @Override
    public OperationRejectedException createDuplicateException(String message) {
        return new OperationRejectedException(call.id, OperationRejectedException.Reason.DUPLICATE, List.of(), message);
    }
}
