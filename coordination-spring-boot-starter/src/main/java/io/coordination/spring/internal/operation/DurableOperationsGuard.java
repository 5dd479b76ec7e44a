package io.coordination.spring.internal.operation;

import io.coordination.journal.DurableOperations;
import io.coordination.lock.Lease;
import io.coordination.lock.internal.LeaseListener;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Lets durable operations guard the leases once the application uses them, which may be after the lock manager has been built. */
public final class DurableOperationsGuard implements LeaseListener {

    private static final LeaseListener UNUSED = new LeaseListener() {};

    private final CompletableFuture<LeaseListener> guard = new CompletableFuture<>();

    public DurableOperationsGuard(UsedBeans beans) {
        beans.whenUsed(DurableOperations.class, operations -> guard.complete(operations.leaseGuard()));
    }

    @Override
    public void connect(Callers callers) {
        Object unused = guard.thenAccept(used -> used.connect(callers));
    }

    @Override
    public @Nullable CompletableFuture<Boolean> check(List<Lease> granted, List<LeaseOwner> waiting) {
        return guard.getNow(UNUSED).check(granted, waiting);
    }
}
