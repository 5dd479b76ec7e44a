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

    private final SimulationContext world;
    private final long lease;
    private final BiConsumer<Machine, Change> onWrite;

    /** The machines with a call in flight, outermost call first. */
    private final List<Machine> callers = new ArrayList<>();

    SimulatedStore(SimulationContext world, long lease, BiConsumer<Machine, Change> onWrite) {
        this.world = world;
        this.lease = lease;
        this.onWrite = onWrite;
        backingStore = new LocalJobStore(() -> new Moment(0, world.now() * 1_000 + world.nanos() / 1_000 % 1_000));
    }

    boolean isReachable(Machine caller) {
        return !caller.isDead && world.now() >= Math.max(unavailableUntil, caller.disconnectedUntil);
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
        if (world.chanceOneIn(2)) {
            long availableAt = Math.max(world.now(), Math.max(unavailableUntil, caller.disconnectedUntil));
            world.scheduleAt(availableAt + world.randomBetween(0, world.chanceOneIn(2) ? 20 : lease), () -> {
                if (!write(caller, changes).isEmpty()) {
                    world.count("late writes");
                }
            });
        }
    }

    private <T> T call(Machine caller, Supplier<T> request, Runnable onUndelivered) {
        if (caller.isDead || world.hasViolation()) {
            throw new NoResponseException();
        }
        if (callers.contains(caller)) {
            world.count("overlapping calls of one instance");
        }
        callers.add(caller);
        try {
            if (!transmit(caller)) {
                onUndelivered.run();
                throw timeOut(caller);
            }
            T response = request.get();
            if (!transmit(caller)) {
                world.count("lost responses");
                throw timeOut(caller);
            }
            return response;
        } finally {
            callers.remove(callers.size() - 1);
        }
    }

    /** Simulates the transmission of one message, and returns whether it arrives. */
    private boolean transmit(Machine caller) {
        block(caller, Duration.ofNanos(world.randomBetween(100_000, world.chanceOneIn(10) ? 8_000_000 : 1_500_000)));
        return isReachable(caller) && !(world.now() < caller.flakyUntil && world.chanceOneIn(3));
    }

    /**
     * Simulates a call without a response. Only the outermost call on the stack may hang, because it delays no other
     * call.
     */
    private NoResponseException timeOut(Machine caller) {
        if (callers.size() == 1 && world.chanceOneIn(3)) {
            long timeout = world.randomBetween(0, lease / 4);
            caller.markFaultyUntil(world.now() + timeout);
            block(caller, Duration.ofMillis(timeout));
        }
        return new NoResponseException();
    }

    private void block(Machine caller, Duration duration) {
        world.advance(duration);
        while (world.now() < caller.pausedUntil) {
            // The outer calls on the stack cannot return either
            for (Machine outerCaller : callers) {
                if (outerCaller.pausedUntil < caller.pausedUntil) {
                    outerCaller.pauseUntil(caller.pausedUntil);
                    outerCaller.markIsolatedUntil(caller.pausedUntil);
                }
            }
            world.advance(Duration.ofMillis(caller.pausedUntil - world.now()));
        }
    }

    private static final class NoResponseException extends RuntimeException {

        private static final long serialVersionUID = 1;

        NoResponseException() {
            super("The store is not responding.", null, false, false);
        }
    }
}
