package io.coordination.spring.internal.lock;

import io.coordination.lock.Lease;
import io.coordination.lock.LockSet;
import io.coordination.lock.Resource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import reactor.util.context.ContextView;

/**
 * Represents a locked call's participation in the subscriber's reactive transaction. Does nothing if there is no such
 * transaction.
 */
public final class OuterTransaction {

    private static final boolean HAS_TRANSACTIONS = ClassUtils.isPresent(
            "org.springframework.transaction.TransactionExecution", OuterTransaction.class.getClassLoader());

    private final Map<Resource, Lease> enclosingLeases;
    private final @Nullable TransactionBoundLeases transactionLeases;
    private final CompletableFuture<@Nullable Void> completion = new CompletableFuture<>();

    public OuterTransaction(ContextView context) {
        this.enclosingLeases = LeaseContext.getHeldLeases(context);
        this.transactionLeases = HAS_TRANSACTIONS ? TransactionBoundLeases.of(context) : null;
    }

    /**
     * Waits for the transaction's earlier calls on the same resources. Completes with the leases that this call may
     * re-enter, and never fails.
     */
    public CompletableFuture<Map<Resource, Lease>> enter(LockSet requestedLocks) {
        return transactionLeases == null
                ? CompletableFuture.completedFuture(enclosingLeases)
                : transactionLeases.enter(requestedLocks, enclosingLeases, completion);
    }

    /** Makes the transaction check the lease before it commits and hold the lock until it completes. */
    public void retain(Lease lease) {
        if (transactionLeases != null) {
            transactionLeases.retain(lease);
        }
    }

    /**
     * Lets the next call in the transaction proceed. Must be called before the subscriber is notified of completion,
     * because the subscriber's next call may be configured not to wait.
     */
    public void leave() {
        completion.complete(null);
    }
}
