package io.coordination.state.internal;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One thread's turn at an entity, with the requests that its actions and listeners have deferred. */
public final class Turn implements AutoCloseable {

    /** The maximum number of transitions that may follow from one request. More are treated as a cycle. */
    private static final int MAX_CHAINED_TRANSITIONS = 100;

    /** @param reject is called instead of the work, with an exception for a cycle, and otherwise with null */
    public record Deferred(String entity, Object request, Runnable work, Consumer<@Nullable Throwable> reject) {}

    private final Runnable release;
    private final AtomicInteger holds = new AtomicInteger();
    private final Deque<Deferred> deferred = new ArrayDeque<>(1);

    /** The notifications of changes, each complete when the outcome of its transaction is known. */
    private final Deque<CompletableFuture<Runnable>> notifications = new ArrayDeque<>(1);

    private boolean isRunning;

    /** True while guards are being evaluated, because guards must not request transitions. */
    public boolean isEvaluatingGuards;

    Turn(Runnable release) {
        this.release = release;
    }

    Turn enter() {
        holds.incrementAndGet();
        return this;
    }

    boolean isRunning() {
        return isRunning;
    }

    /** Runs code whose requests are deferred. */
    public <T extends @Nullable Object> T call(Supplier<T> step) {
        boolean wasRunning = isRunning;
        isRunning = true;
        try {
            return step.get();
        } finally {
            isRunning = wasRunning;
        }
    }

    private void run(Runnable step) {
        call(() -> {
            step.run();
            return this;
        });
    }

    /**
     * Keeps the turn until the transaction of a change has ended, so that the next caller finds the committed state.
     * After a commit, runs the notification, but not before those of earlier changes.
     */
    public void keep(Consumer<Consumer<Boolean>> afterTransaction, Runnable notification) {
        CompletableFuture<Runnable> slot = new CompletableFuture<>();
        notifications.add(slot);
        enter();
        afterTransaction.accept(committed -> {
            slot.complete(committed ? notification : () -> {});
            try (Turn kept = this) {
                while (!notifications.isEmpty() && notifications.element().isDone()) {
                    kept.run(notifications.remove().join());
                }
            }
        });
    }

    public void defer(Deferred next) {
        if (isEvaluatingGuards) {
            throw new IllegalStateException("A guard of " + next.entity + " requested " + next.request
                    + ". Guards must not change anything: make the request in an action.");
        }
        deferred.add(next);
    }

    /** Returns an action that drops the requests that are deferred from now on. */
    public Runnable mark() {
        int retainedCount = deferred.size();
        return () -> dropAfter(retainedCount);
    }

    private void dropAfter(int retainedCount) {
        while (deferred.size() > retainedCount) {
            deferred.removeLast().reject.accept(null);
        }
    }

    /** Runs the deferred requests, ahead of any waiting threads. Returns whether there were any. */
    public boolean runDeferred() {
        int count = 0;
        for (; !deferred.isEmpty() && count < MAX_CHAINED_TRANSITIONS; count++) {
            try {
                run(deferred.remove().work);
            } catch (RuntimeException failure) {
                run(() -> dropAfter(0));
                throw failure;
            }
        }
        if (!deferred.isEmpty()) {
            run(this::breakCycle);
        }
        return count > 0;
    }

    private void breakCycle() {
        Deferred next = deferred.element();
        Throwable cycle = new IllegalStateException("In " + next.entity + ", " + MAX_CHAINED_TRANSITIONS
                + " transitions have followed from one request, each requested by the previous transition."
                + " The next would be " + next.request + ". This is treated as a cycle and stopped.");
        // The callback of a rejected request may add another request
        while (!deferred.isEmpty()) {
            deferred.remove().reject.accept(cycle);
        }
    }

    @Override
    public void close() {
        try {
            if (holds.get() == 1) {
                runDeferred();
            }
        } finally {
            if (holds.decrementAndGet() == 0) {
                release.run();
            }
        }
    }
}
