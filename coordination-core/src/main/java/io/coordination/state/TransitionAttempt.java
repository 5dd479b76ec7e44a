package io.coordination.state;

import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.RunningBody;
import io.coordination.state.StateMachine.Present;
import io.coordination.state.Transition.Action;
import io.coordination.state.Transition.Condition;
import io.coordination.state.TransitionBuilder.Work;
import io.coordination.time.Scheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One attempt at a transition: its conditions, its actions, the change, or the rollback. On one thread, but for the time-out. */
final class TransitionAttempt<S, E> {

    private final StateMachine<S, E> machine;
    private final StateManagers settings;
    private final @Nullable SharedState<S, E> shared;
    private final TransitionRequest<S, E> request;
    private final Present<S> from;

    /** The rollbacks of the actions, the latest first. Made when there is one. */
    private @Nullable Deque<Work<S, E>> rollbacks;

    private @Nullable Transition<S, E> begun;

    /** The first transition for the request, whether or not its conditions are true. */
    private @Nullable Transition<S, E> first;

    TransitionAttempt(StateMachine<S, E> machine, TransitionRequest<S, E> request, Present<S> from) {
        this.machine = machine;
        this.settings = machine.settings;
        this.shared = machine.shared;
        this.request = request;
        this.from = from;
    }

    private void noteCall() {
        if (request.calledAt < 0) {
            request.calledAt = settings.time.nanos();
        }
    }

    /** Whether it can be made again from another state. */
    boolean isRepeatable() {
        return begun == null || begun.isRepeatable();
    }

    /** Asks the conditions, and changes nothing. */
    boolean isAllowed() {
        try {
            return chosen() != null;
        } catch (Exception | Error failure) {
            return false;
        }
    }

    TransitionResult<S> run() {
        Transition<S, E> chosen;
        machine.isAsking = true;
        try {
            chosen = chosen();
        } catch (Exception | Error failure) {
            // A guard that fails says neither yes nor no: later ones are not asked.
            return machine.result(TransitionStatus.GUARD_ERROR, request.target, failure);
        } finally {
            machine.isAsking = false;
        }
        if (chosen != null) {
            return run(chosen);
        }
        return first == null
                ? machine.result(TransitionStatus.NOT_PERMITTED, request.target, null)
                : machine.result(TransitionStatus.GUARD_REJECTED, first.to(), null);
    }

    private @Nullable Transition<S, E> chosen() throws Exception {
        for (Transition<S, E> transition : machine.definition().from(from.state())) {
            if (request.isFor(transition)) {
                first = first == null ? transition : first;
                if (isTrue(transition)) {
                    return transition;
                }
            }
        }
        return null;
    }

    private boolean isTrue(Transition<S, E> transition) throws Exception {
        if (transition.conditions().isEmpty()) {
            return true;
        }
        noteCall();
        TransitionContext<S, E> context = Context.withoutRollback(
                machine.key(),
                from.state(),
                transition.to(),
                request.event,
                "A guard of " + machine.name() + " does nothing that could be undone.");
        for (Condition<S, E> condition : transition.conditions()) {
            if (!condition.guard().allows(context)) {
                return false;
            }
        }
        return true;
    }

    private TransitionResult<S> run(Transition<S, E> transition) {
        WriteOutcome beginning =
                shared == null || transition.isInternal() ? WriteOutcome.WRITTEN : shared.begin(transition);
        if (!beginning.isWritten()) {
            return result(beginning.status(), transition, beginning.cause(), List.of());
        }
        begun = transition;
        if (shared == null && transition.actions().isEmpty() && !transition.isInternal()) {
            // Nothing can fail, time out, or need a rollback
            machine.change(transition.to());
            return result(TransitionStatus.COMMITTED, transition, null, List.of());
        }
        // COMMITTED or TIMED_OUT, whichever comes first
        AtomicReference<@Nullable TransitionStatus> end = new AtomicReference<>();
        Context<S, E> context =
                new Context<>(machine.key(), from.state(), transition.to(), request.event, this::remember);
        Throwable failure = act(transition, context, end);
        if (failure == null && end.compareAndSet(null, TransitionStatus.COMMITTED)) {
            WriteOutcome change = transition.isInternal() ? WriteOutcome.WRITTEN : machine.commit(transition);
            if (change.isWritten()) {
                undoIfRolledBack(context);
                return result(
                        transition.isInternal() ? TransitionStatus.INTERNAL : TransitionStatus.COMMITTED,
                        transition,
                        null,
                        List.of());
            }
            // A change that may have been written keeps what its actions did.
            boolean isUnknown = change.status() == TransitionStatus.UNKNOWN;
            return result(change.status(), transition, change.cause(), isUnknown ? List.of() : undo(context));
        }
        List<Throwable> notUndone = undo(context);
        boolean isLate = end.get() == TransitionStatus.TIMED_OUT;
        if (failure instanceof InterruptedException && !isLate) {
            // The interrupt was meant for the caller.
            InterruptibleThread.interruptAgain();
        }
        return result(
                isLate ? TransitionStatus.TIMED_OUT : TransitionStatus.ACTION_FAILED, transition, failure, notUndone);
    }

    private TransitionResult<S> result(
            TransitionStatus status, Transition<S, E> to, @Nullable Throwable cause, List<Throwable> notUndone) {
        return new TransitionResult<>(status, from.state(), to.to(), machine.version(), cause, notUndone);
    }

    /** Returns what an action has thrown; null if all are done. */
    private @Nullable Throwable act(
            Transition<S, E> transition, Context<S, E> context, AtomicReference<@Nullable TransitionStatus> end) {
        if (transition.actions().isEmpty()) {
            return null;
        }
        noteCall();
        RunningBody body = new RunningBody();
        Scheduler.@Nullable Scheduled timeOut = transition.timeout() == null
                ? null
                : settings.scheduler.at(
                        settings.time.nanos() + transition.timeout().toNanos(), () -> timeOut(transition, body, end));
        try {
            for (Action<S, E> action : transition.actions()) {
                action.work().run(context);
                if (action.rollback() != null) {
                    remember(action.rollback());
                }
            }
            return null;
        } catch (Throwable failure) {
            return failure;
        } finally {
            if (timeOut != null) {
                timeOut.cancel();
            }
            body.leave();
        }
    }

    private void timeOut(
            Transition<S, E> transition, RunningBody body, AtomicReference<@Nullable TransitionStatus> end) {
        if (end.compareAndSet(null, TransitionStatus.TIMED_OUT)) {
            body.interrupt();
            request.complete(result(TransitionStatus.TIMED_OUT, transition, null, List.of()));
        }
    }

    // ---- rollback

    private void remember(Work<S, E> rollback) {
        rollbacks = rollbacks == null ? new ArrayDeque<>(2) : rollbacks;
        rollbacks.push(rollback);
    }

    private void undoIfRolledBack(Context<S, E> context) {
        if (rollbacks != null && shared != null && shared.isInTransaction()) {
            Object unused = settings.transactions.join(stays -> {
                if (!stays) {
                    undoLater(context);
                }
            });
        }
    }

    /** Returns what could not be undone. A rollback within a transaction waits for its end: it would be rolled back itself. */
    private List<Throwable> undo(Context<S, E> context) {
        return rollbacks != null && settings.transactions.join(stays -> undoLater(context)) != null
                ? List.of()
                : undoNow(context);
    }

    private void undoLater(Context<S, E> context) {
        TransitionRecord<S> entry = Objects.requireNonNull(request.record);
        Runnable work = () -> undoNow(context).forEach(failure -> machine.notUndone(entry, failure));
        if (settings.transactions.hasRoom()) {
            work.run();
        } else {
            settings.workers.execute(work);
        }
    }

    private List<Throwable> undoNow(Context<S, E> context) {
        List<Throwable> notUndone = new ArrayList<>();
        Runnable putBack = settings.transactions.leaveEnded();
        // An interrupt of the caller stops actions, and not their rollback.
        InterruptibleThread shield = new InterruptibleThread();
        shield.shield();
        try {
            for (Work<S, E> rollback : rollbacks == null ? List.<Work<S, E>>of() : rollbacks) {
                try {
                    rollback.run(context);
                } catch (Throwable failure) {
                    notUndone.add(failure);
                }
            }
            return notUndone;
        } finally {
            shield.unshield();
            putBack.run();
            if (shared != null && begun != null && begun.recovery() != null) {
                shared.leave();
            }
        }
    }
}
