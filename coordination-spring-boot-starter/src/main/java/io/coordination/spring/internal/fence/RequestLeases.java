package io.coordination.spring.internal.fence;

import io.coordination.lock.internal.LeaseListener;
import jakarta.servlet.ServletRequestEvent;
import jakarta.servlet.ServletRequestListener;
import java.util.function.Supplier;

/**
 * Detaches the leases that a web request has left open from the request's thread. Otherwise they would fence the
 * transactions of the next requests on that thread, which would fail once such a lease is lost.
 */
public record RequestLeases(Supplier<FenceRuntime> fences) implements ServletRequestListener {

    @Override
    public void requestDestroyed(ServletRequestEvent event) {
        fences.get().callers().ifPresent(LeaseListener.Callers::forgetUnboundLeases);
    }
}
