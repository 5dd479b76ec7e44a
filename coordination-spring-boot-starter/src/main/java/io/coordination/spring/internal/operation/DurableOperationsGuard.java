package io.coordination.spring.internal.operation;

import io.coordination.journal.DurableOperations;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseGuard;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lets durable operations guard the leases once the application uses them, which may be after the lock manager has been built. */
public final class DurableOperationsGuard implements LeaseGuard {

    private volatile @Nullable LeaseGuard guard;

    public DurableOperationsGuard(UsedBeans beans) {
        beans.whenUsed(DurableOperations.class, operations -> guard = operations.leaseGuard());
    }

    @Override
    public boolean isGuarded(String name) {
        LeaseGuard current = guard;
        return current != null && current.isGuarded(name);
    }

    @Override
    public CompletableFuture<?> check(List<Lease> leases) {
        return Objects.requireNonNull(guard).check(leases);
    }

    @Override
    public Runnable onWaitStarted(Consumer<String> refusalCallback) {
        return Objects.requireNonNull(guard).onWaitStarted(refusalCallback);
    }
}
