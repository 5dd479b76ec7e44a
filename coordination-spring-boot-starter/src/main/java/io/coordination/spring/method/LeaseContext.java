package io.coordination.spring.method;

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
final class LeaseContext {

    private record Rights(Map<Resource, Lease> byResource, AtomicBoolean cancelled) {}

    private LeaseContext() {}

    static Context with(Context context, Lease lease) {
        Map<Resource, Lease> all = new HashMap<>(held(context));
        all.putAll(lease.byResource());
        return context.put(Lease.class, lease).put(Rights.class, new Rights(all, new AtomicBoolean()));
    }

    /** Returns the innermost lease of each requested resource. A context may outlive its leases. */
    static Map<Resource, Lease> held(ContextView context) {
        Rights rights = context.getOrDefault(Rights.class, null);
        return rights == null ? Map.of() : rights.byResource();
    }

    /**
     * Marks the work under the innermost lease as cancelled. Call this before the release, so that a transaction that
     * is about to commit rolls back.
     *
     * @param inside a context returned by {@link #with}
     */
    static void cancel(ContextView inside) {
        inside.get(Rights.class).cancelled().set(true);
    }

    static boolean isCancelled(ContextView context) {
        Rights rights = context.getOrDefault(Rights.class, null);
        return rights != null && rights.cancelled().get();
    }
}
