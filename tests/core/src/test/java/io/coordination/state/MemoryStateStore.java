package io.coordination.state;

import io.coordination.state.StoredState.Pending;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An in-memory store of shared states that can simulate lost requests and responses. */
public final class MemoryStateStore implements SharedStateStore {

    private record Row(StoredState state, long writtenAt) {}

    private final Map<String, Row> rows = new HashMap<>();

    final AtomicInteger loads = new AtomicInteger();
    final AtomicInteger writes = new AtomicInteger();
    volatile int responsesToLose;
    volatile boolean isUnavailable;

    /** A state that the store refuses to write; null if it accepts all states. */
    volatile @Nullable String rejectedState;

    /**
     * The completion callbacks of the caller's transaction, which the test invokes; null if there is no transaction.
     */
    volatile @Nullable List<Consumer<Boolean>> transactionCallbacks;

    @Override
    public boolean isInTransaction() {
        return transactionCallbacks != null;
    }

    @Override
    public void afterTransaction(Consumer<Boolean> onCompletion) {
        List<Consumer<Boolean>> callbacks = transactionCallbacks;
        if (callbacks == null) {
            onCompletion.accept(true);
        } else {
            callbacks.add(onCompletion);
        }
    }

    @Override
    public synchronized @Nullable StoredState load(String machine, String key) {
        loads.incrementAndGet();
        requireAvailable();
        Row row = rows.get(machine + "/" + key);
        if (row == null) {
            return null;
        }
        StoredState state = row.state();
        Pending pending = state.pending();
        return pending == null
                ? state
                : new StoredState(
                        state.state(),
                        state.version(),
                        state.token(),
                        state.transition(),
                        state.stamp(),
                        state.definition(),
                        new Pending(
                                pending.to(),
                                pending.left().minus(Duration.ofNanos(System.nanoTime() - row.writtenAt()))));
    }

    @Override
    public synchronized boolean replace(String machine, String key, String expectedStamp, StoredState next) {
        writes.incrementAndGet();
        requireAvailable();
        if (next.state().equals(rejectedState)) {
            throw new IllegalStateException(rejectedState + " is refused");
        }
        Row row = rows.get(machine + "/" + key);
        String stamp = row == null ? "" : row.state().stamp();
        long token = row == null ? 0 : row.state().token();
        boolean isWritten = stamp.equals(expectedStamp) && (next.token() == 0 || next.token() >= token);
        if (isWritten) {
            rows.put(
                    machine + "/" + key,
                    new Row(
                            new StoredState(
                                    next.state(),
                                    next.version(),
                                    Math.max(token, next.token()),
                                    next.transition(),
                                    next.stamp(),
                                    next.definition(),
                                    next.pending()),
                            System.nanoTime()));
        }
        if (responsesToLose > 0) {
            responsesToLose--;
            throw new IllegalStateException("the response was lost");
        }
        return isWritten;
    }

    @Override
    public synchronized boolean remove(String machine, String key, String expected) {
        requireAvailable();
        Row row = rows.get(machine + "/" + key);
        return row != null && row.state().stamp().equals(expected) && rows.remove(machine + "/" + key, row);
    }

    /** Removes all rows, to simulate a rollback. */
    synchronized void clear() {
        rows.clear();
    }

    /** Advances the time for the stored pending changes. */
    synchronized void advanceTime(Duration duration) {
        rows.replaceAll((key, row) -> new Row(row.state(), row.writtenAt() - duration.toNanos()));
    }

    private void requireAvailable() {
        if (isUnavailable) {
            throw new IllegalStateException("the store is unavailable");
        }
    }
}
