package io.coordination.state;

import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.RunningBody;
import io.coordination.state.Transition.Action;
import io.coordination.state.TransitionBuilder.Work;
import io.coordination.state.internal.Turn;
import io.coordination.time.Scheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One attempt at a chosen transition: its actions, the write to the store, and the rollback if needed. Runs on a single
 * thread, except for the timeout.
 */
final class TransitionAttempt<S, E> {

    private final AtomicStateManager<S, E> machine;
    private final MachineSettings settings;
    private final @Nullable SharedState<S, E> shared;
    private final TransitionRequest<S, E> request;
    private final VersionedState<S> from;
    private final Transition<S, E> transition;
    private final DefaultTransitionContext<S, E> context;

    /** COMMITTED or TIMED_OUT, whichever comes first. */
    private final AtomicReference<@Nullable TransitionStatus> outcome = new AtomicReference<>();

    /** The rollbacks of the actions, most recent first. Created lazily. */
    private @Nullable Deque<Work<S, E>> rollbacks;

    TransitionAttempt(
            AtomicStateManager<S, E> machine,
            MachineSettings settings,
            @Nullable SharedState<S, E> shared,
            TransitionRequest<S, E> request,
            VersionedState<S> from,
            Transition<S, E> transition,
            String key) {
        this.machine = machine;
        this.settings = settings;
        this.shared = shared;
        this.request = request;
        this.from = from;
        this.transition = transition;
        this.context =
                new DefaultTransitionContext<>(key, from.state(), transition.to(), request.event, this::addRollback);
    }

    /** Runs the transition. The caller updates its own state if the result is {@link TransitionStatus#COMMITTED}. */
    TransitionResult<S> run(Turn turn) {
        WriteOutcome beginOutcome =
                shared == null || transition.isInternal() ? WriteOutcome.WRITTEN : shared.begin(transition);
        if (!beginOutcome.isWritten()) {
            return result(beginOutcome.status(), beginOutcome.cause(), List.of());
        }
        request.isRepeatable = transition.isRepeatable();
        Runnable dropRequests = turn.mark();
        Throwable failure = runActions();
        if (failure == null && outcome.compareAndSet(null, TransitionStatus.COMMITTED)) {
            WriteOutcome commitOutcome = shared == null ? WriteOutcome.WRITTEN : commit(shared);
            if (commitOutcome.isWritten()) {
                undoIfRolledBack();
                TransitionStatus status =
                        transition.isInternal() ? TransitionStatus.INTERNAL : TransitionStatus.COMMITTED;
                return result(status, null, List.of());
            }
            dropRequests.run();
            // Do not undo the actions if the change may have been written.
            boolean isUnknown = commitOutcome.status() == TransitionStatus.UNKNOWN;
            return result(commitOutcome.status(), commitOutcome.cause(), isUnknown ? List.of() : undo());
        }
        dropRequests.run();
        List<Throwable> rollbackFailures = undo();
        boolean hasTimedOut = outcome.get() == TransitionStatus.TIMED_OUT;
        if (failure instanceof InterruptedException && !hasTimedOut) {
            // The interrupt was meant for the caller.
            InterruptibleThread.interruptAgain();
        }
        return result(
                hasTimedOut ? TransitionStatus.TIMED_OUT : TransitionStatus.ACTION_FAILED, failure, rollbackFailures);
    }

    private WriteOutcome commit(SharedState<S, E> state) {
        if (!transition.isInternal()) {
            return state.commit(transition);
        }
        // The actions of a timeout must not be committed if the state was left meanwhile
        return request.after == null ? WriteOutcome.WRITTEN : state.lockUnchanged();
    }

    private TransitionResult<S> result(
            TransitionStatus status, @Nullable Throwable cause, List<Throwable> rollbackFailures) {
        long version = from.version() + (status == TransitionStatus.COMMITTED ? 1 : 0);
        return new TransitionResult<>(status, from.state(), transition.to(), version, cause, rollbackFailures);
    }

    /** Returns the exception thrown by an action, or null if all actions completed. */
    private @Nullable Throwable runActions() {
        if (transition.actions().isEmpty()) {
            return null;
        }
        request.recordFirstCall(settings.time());
        RunningBody body = new RunningBody();
        Scheduler.Scheduled timeoutTask = transition.timeout() == null
                ? () -> {}
                : settings.scheduler()
                        .at(settings.time().nanos() + transition.timeout().toNanos(), () -> onTimeout(body));
        try {
            for (Action<S, E> action : transition.actions()) {
                action.work().run(context);
                if (action.rollback() != null) {
                    addRollback(action.rollback());
                }
            }
            return null;
        } catch (Throwable failure) {
            return failure;
        } finally {
            timeoutTask.cancel();
            body.leave();
        }
    }

    private void onTimeout(RunningBody body) {
        if (outcome.compareAndSet(null, TransitionStatus.TIMED_OUT)) {
            body.interrupt();
            request.complete(result(TransitionStatus.TIMED_OUT, null, List.of()));
        }
    }

    // ---- rollback

    private void addRollback(Work<S, E> rollback) {
        rollbacks = rollbacks == null ? new ArrayDeque<>(2) : rollbacks;
        rollbacks.push(rollback);
    }

    private void undoIfRolledBack() {
        if (rollbacks != null && shared != null && shared.store.isInTransaction()) {
            settings.transactions().join(committed -> {
                if (!committed) {
                    undoLater();
                }
            });
        }
    }

    /**
     * Undoes the actions, and returns the rollback failures. Inside a transaction, the rollback is deferred until the
     * transaction ends, because it would otherwise be rolled back itself.
     */
    private List<Throwable> undo() {
        if (rollbacks != null && settings.transactions().join(committed -> undoLater()) != null) {
            return List.of();
        }
        if (rollbacks != null && !settings.transactions().hasRoom()) {
            undoLater();
            return List.of();
        }
        return undoNow();
    }

    private void undoLater() {
        TransitionRecord<S> entry = Objects.requireNonNull(request.record);
        Consumer<Throwable> report =
                failure -> settings.observers().tell(observer -> observer.notUndone(machine, entry, failure));
        Runnable work = () -> undoNow().forEach(report);
        if (settings.transactions().hasRoom()) {
            work.run();
        } else {
            settings.runOnWorker(work::run, report);
        }
    }

    private List<Throwable> undoNow() {
        List<Throwable> rollbackFailures = new ArrayList<>();
        Runnable restoreTransaction = settings.transactions().leaveEnded();
        // Interrupting the caller stops actions, but not their rollback.
        InterruptibleThread currentThread = new InterruptibleThread();
        currentThread.shield();
        try {
            for (Work<S, E> rollback : rollbacks == null ? List.<Work<S, E>>of() : rollbacks) {
                try {
                    rollback.run(context);
                } catch (Throwable failure) {
                    rollbackFailures.add(failure);
                }
            }
            return rollbackFailures;
        } finally {
            currentThread.unshield();
            restoreTransaction.run();
            if (shared != null && transition.recovery() != null) {
                shared.clearPending();
            }
        }
    }
}
