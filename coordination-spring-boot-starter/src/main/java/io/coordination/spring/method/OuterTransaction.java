package io.coordination.spring.method;

import io.coordination.lock.Lease;
import io.coordination.lock.LockSet;
import io.coordination.lock.Resource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import reactor.util.context.ContextView;

/** The part of one locked call in the reactive transaction of its subscriber. Without such a transaction it does nothing. */
final class OuterTransaction {

    private static final boolean HAS_TRANSACTIONS = ClassUtils.isPresent(
            "org.springframework.transaction.TransactionExecution", OuterTransaction.class.getClassLoader());

    private final Map<Resource, Lease> enclosing;
    private final @Nullable KeptLeases kept;
    private final CompletableFuture<@Nullable Void> end = new CompletableFuture<>();

    OuterTransaction(ContextView context) {
        this.enclosing = LeaseContext.held(context);
        this.kept = HAS_TRANSACTIONS ? KeptLeases.of(context) : null;
    }

    /** Waits for earlier calls of the transaction on the same resources. Completes with the leases that this call may re-enter, and never fails. */
    CompletableFuture<Map<Resource, Lease>> enter(Supplier<LockSet> wanted) {
        return kept == null ? CompletableFuture.completedFuture(enclosing) : kept.enter(wanted.get(), enclosing, end);
    }

    /** Has the transaction check the lease before its commit, and keep the lock until it has completed. */
    void keep(Lease lease) {
        if (kept != null) {
            kept.keep(lease);
        }
    }

    /** Lets the next call of the transaction in. Call it before the subscriber learns of the end, as its next call may not be willing to wait. */
    void leave() {
        end.complete(null);
    }
}
