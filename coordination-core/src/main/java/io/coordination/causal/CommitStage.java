package io.coordination.causal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A future that completes after a commit. A thread that waits for it before committing would block forever, so it gets
 * an exception instead.
 */
final class CommitStage<T> extends CompletableFuture<T> {

    /** Identifies the calling thread. */
    private static final ThreadLocal<Object> THREAD_TOKEN = ThreadLocal.withInitial(Object::new);

    /** Identifies the committing thread; holds null once the transaction has ended. */
    private final AtomicReference<@Nullable Object> committer;

    CommitStage() {
        this(new AtomicReference<>());
    }

    private CommitStage(AtomicReference<@Nullable Object> committer) {
        this.committer = committer;
    }

    /** Records that the calling thread's transaction must end before this stage can complete. */
    void bindToCurrentTransaction() {
        committer.set(THREAD_TOKEN.get());
    }

    void onTransactionEnded() {
        committer.set(null);
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        ensureCanComplete();
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        ensureCanComplete();
        return super.get(timeout, unit);
    }

    @Override
    public T join() {
        ensureCanComplete();
        return super.join();
    }

    /** Dependent stages wait for the same commit. */
    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new CommitStage<>(committer);
    }

    private void ensureCanComplete() {
        if (!isDone() && committer.get() == THREAD_TOKEN.get()) {
            throw new IllegalStateException(
                    "The message is sent after the commit, but this thread waits for it within the"
                            + " transaction. Wait after the commit.");
        }
    }
}
