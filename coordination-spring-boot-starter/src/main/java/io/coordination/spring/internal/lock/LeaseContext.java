package io.coordination.spring.internal.lock;

import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Stores leases in a Reactor context. The application can read the innermost lease under the key {@code Lease.class}.
 * All leases are also stored under a private key, which permits re-entry.
 */
public final class LeaseContext {

    private record HeldLeases(Map<Resource, Lease> byResource, AtomicBoolean cancelled) {}

    private LeaseContext() {}

    public static Context withLease(Context context, Lease lease) {
        Map<Resource, Lease> merged = new HashMap<>(getHeldLeases(context));
        merged.putAll(lease.byResource());
        return context.put(Lease.class, lease).put(HeldLeases.class, new HeldLeases(merged, new AtomicBoolean()));
    }

    /** Returns the innermost lease of each requested resource. A context may outlive its leases. */
    public static Map<Resource, Lease> getHeldLeases(ContextView context) {
        HeldLeases heldLeases = context.getOrDefault(HeldLeases.class, null);
        return heldLeases == null ? Map.of() : heldLeases.byResource();
    }

    /**
     * Marks the work under the innermost lease as cancelled. Call this before the release, so that a transaction that
     * is about to commit rolls back.
     *
     * @param leaseContext a context returned by {@link #withLease}
     */
    public static void markCancelled(ContextView leaseContext) {
        leaseContext.get(HeldLeases.class).cancelled().set(true);
    }

    static boolean isCancelled(ContextView context) {
        HeldLeases heldLeases = context.getOrDefault(HeldLeases.class, null);
        return heldLeases != null && heldLeases.cancelled().get();
    }
}
