package io.coordination.state.internal;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One thread's turn at an entity, with the requests that its actions and listeners have deferred. */
public final class Turn implements AutoCloseable {

    /** The maximum number of transitions that may follow from one request. More are treated as a cycle. */
    private static final int MAX_CHAINED_TRANSITIONS = 100;

    /**
     * @param isInTransaction whether a failure of the work must reach the caller, whose transaction it may have broken
     * @param reject gets any other failure, or null if the request is dropped because of an earlier one
     */
    public record Deferred(
            String entity,
            Object request,
            Runnable work,
            BooleanSupplier isInTransaction,
            Consumer<@Nullable Throwable> reject) {}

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
        Consumer<Boolean> end = committed -> {
            if (slot.complete(committed ? notification : () -> {})) {
                try (Turn kept = this) {
                    while (!notifications.isEmpty() && notifications.element().isDone()) {
                        kept.run(notifications.remove().join());
                    }
                }
            }
        };
        try {
            afterTransaction.accept(end);
        } catch (RuntimeException brokenTransaction) {
            end.accept(false);
            throw brokenTransaction;
        }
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
        boolean hasAny = !deferred.isEmpty();
        // The callback of a rejected request may add another request
        run(() -> {
            for (int count = 0; !deferred.isEmpty(); count++) {
                runNext(deferred.remove(), count);
            }
        });
        return hasAny;
    }

    private void runNext(Deferred next, int count) {
        if (count >= MAX_CHAINED_TRANSITIONS) {
            next.reject.accept(new IllegalStateException("In " + next.entity + ", " + MAX_CHAINED_TRANSITIONS
                    + " transitions have followed from one request, each requested by the previous transition."
                    + " The next would be " + next.request + ". This is treated as a cycle and stopped."));
            return;
        }
        try {
            next.work.run();
        } catch (RuntimeException failure) {
            if (next.isInTransaction.getAsBoolean()) {
                dropAfter(0);
                throw failure;
            }
            next.reject.accept(failure);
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
