package io.coordination.job;

import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Rows;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A store behind a simulated network. While a call is in flight, all other events continue, including those of the
 * caller's instance. They run on top of the call's stack, so the later of two overlapping calls returns first. The
 * calls may take effect in any order.
 */
final class SimulatedStore {

    /** Direct access that bypasses the network, for the checks. */
    final JobStore backingStore;

    long unavailableUntil;

    private final SimulationContext context;
    private final long lease;
    private final BiConsumer<Machine, Change> onWrite;

    /** The machines with a call in flight, outermost call first. */
    private final List<Machine> callers = new ArrayList<>();

    SimulatedStore(SimulationContext context, long lease, BiConsumer<Machine, Change> onWrite) {
        this.context = context;
        this.lease = lease;
        this.onWrite = onWrite;
        backingStore = new LocalJobStore(() -> new Moment(0, context.now() * 1_000 + context.nanos() / 1_000 % 1_000));
    }

    boolean isReachable(Machine caller) {
        return !caller.isDead && context.now() >= Math.max(unavailableUntil, caller.disconnectedUntil);
    }

    Rows read(Machine caller, List<String> jobs) {
        return call(caller, () -> backingStore.read(jobs), () -> {});
    }

    /** Writes the changes. {@code afterWrite} receives each written change before the response is sent. */
    Set<String> replace(Machine caller, List<Change> changes, Consumer<Change> afterWrite) {
        return call(
                caller,
                () -> {
                    Set<String> written = write(caller, changes);
                    changes.stream()
                            .filter(change -> written.contains(change.job()))
                            .forEach(afterWrite);
                    return written;
                },
                () -> writeLate(caller, changes));
    }

    private Set<String> write(Machine caller, List<Change> changes) {
        Set<String> written = backingStore.replace(changes);
        changes.stream()
                .filter(change -> written.contains(change.job()))
                .forEach(change -> onWrite.accept(caller, change));
        return written;
    }

    private void writeLate(Machine caller, List<Change> changes) {
        if (context.chanceOneIn(2)) {
            long availableAt = Math.max(context.now(), Math.max(unavailableUntil, caller.disconnectedUntil));
            context.scheduleAt(availableAt + context.randomBetween(0, context.chanceOneIn(2) ? 20 : lease), () -> {
                if (!write(caller, changes).isEmpty()) {
                    context.count("late writes");
                }
            });
        }
    }

    private <T> T call(Machine caller, Supplier<T> request, Runnable onUndelivered) {
        if (caller.isDead || context.hasViolation()) {
            throw new NoResponseException();
        }
        if (callers.contains(caller)) {
            context.count("overlapping calls of one instance");
        }
        callers.add(caller);
        try {
            if (!transmit(caller)) {
                onUndelivered.run();
                throw timeOut(caller);
            }
            T response = request.get();
            if (!transmit(caller) || context.now() < caller.answersLostUntil) {
                context.count("lost responses");
                throw timeOut(caller);
            }
            return response;
        } finally {
            callers.remove(callers.size() - 1);
        }
    }

    /** Simulates the transmission of one message, and returns whether it arrives. */
    private boolean transmit(Machine caller) {
        block(
                caller,
                Duration.ofNanos(context.randomBetween(100_000, context.chanceOneIn(10) ? 8_000_000 : 1_500_000)));
        return isReachable(caller) && !(context.now() < caller.flakyUntil && context.chanceOneIn(3));
    }

    /**
     * Simulates a call without a response. Only the outermost call on the stack may hang, because it delays no other
     * call.
     */
    private NoResponseException timeOut(Machine caller) {
        if (callers.size() == 1 && context.chanceOneIn(3)) {
            long timeout = context.randomBetween(0, lease / 4);
            caller.markFaultyUntil(context.now() + timeout);
            block(caller, Duration.ofMillis(timeout));
        }
        return new NoResponseException();
    }

    private void block(Machine caller, Duration duration) {
        context.advance(duration);
        while (context.now() < caller.pausedUntil) {
            // The outer calls on the stack cannot return either
            for (Machine outerCaller : callers) {
                if (outerCaller.pausedUntil < caller.pausedUntil) {
                    outerCaller.pauseUntil(caller.pausedUntil);
                    outerCaller.markIsolatedUntil(caller.pausedUntil);
                }
            }
            context.advance(Duration.ofMillis(caller.pausedUntil - context.now()));
        }
    }

    static final class NoResponseException extends RuntimeException {

        private static final long serialVersionUID = 1;

        NoResponseException() {
            super("The store is not responding.", null, false, false);
        }
    }
}
