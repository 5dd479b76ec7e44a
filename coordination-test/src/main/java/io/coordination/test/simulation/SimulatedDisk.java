package io.coordination.test.simulation;

import io.coordination.peer.TokenCeiling;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The data directory of one instance. It outlives processes, but a write that is in progress when a process dies is
 * lost.
 */
final class SimulatedDisk {

    private static final long WRITE_NANOS = 3_000_000;

    private final EventQueue eventQueue;
    private long stored;

    SimulatedDisk(EventQueue eventQueue) {
        this.eventQueue = eventQueue;
    }

    /** Returns the view that one process of the instance has of this disk. */
    TokenCeiling createTokenCeiling(SimulatedMachine machine) {
        return new TokenCeiling() {
            @Override
            public long stored() {
                return stored;
            }

            @Override
            public CompletionStage<?> raise(long ceiling) {
                CompletableFuture<Void> done = new CompletableFuture<>();
                eventQueue.schedule(
                        WRITE_NANOS,
                        () -> machine.execute(() -> {
                            stored = Math.max(stored, ceiling);
                            done.complete(null);
                        }));
                return done;
            }
        };
    }

    void erase() {
        stored = 0;
    }
}
