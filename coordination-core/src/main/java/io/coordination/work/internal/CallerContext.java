package io.coordination.work.internal;

import io.coordination.ContextPropagator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The context that the application's {@link ContextPropagator}s have saved on a caller's thread, for work in the same
 * process.
 *
 * @param tenant empty if the caller has no tenant, or null if the application has no propagator
 */
public record CallerContext(@Nullable String tenant, Supplier<ContextPropagator.Scope> restorer) {

    public static final CallerContext NONE = new CallerContext(null, () -> () -> {});

    /** Sets the context on this thread. Closing the scope gives the thread its earlier context back. */
    public ContextPropagator.Scope enter() {
        return restorer.get();
    }

    /** Returns false if either tenant is unknown. */
    public boolean hasOtherTenantThan(@Nullable String other) {
        return tenant != null && other != null && !tenant.equals(other);
    }
}
