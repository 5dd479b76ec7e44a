package io.coordination.spring.method;

import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Leases in a Reactor context. The application can read the innermost one under {@code Lease.class}. All of them are under a private key, which gives the right to
 * re-enter.
 */
final class LeaseContext {

    /** @param requested differs from the resource of the lease if that is a permit */
    private record Right(
            Resource requested, Lease lease, @Nullable Right outer) {}

    private LeaseContext() {}

    static Context with(Context context, Resource requested, Lease lease) {
        Right outer = context.getOrDefault(Right.class, null);
        return context.put(Lease.class, lease).put(Right.class, new Right(requested, lease, outer));
    }

    static @Nullable Lease find(ContextView context, Resource resource) {
        Right right = context.getOrDefault(Right.class, null);
        while (right != null && !right.requested().equals(resource)) {
            right = right.outer();
        }
        return right == null ? null : right.lease();
    }
}
