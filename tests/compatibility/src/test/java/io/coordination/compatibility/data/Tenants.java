package io.coordination.compatibility.data;

import io.coordination.ContextPropagator;
import java.util.Map;

/** Carries the tenant of a thread to listeners and rollbacks. */
final class Tenants implements ContextPropagator {

    private static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "");

    static String current() {
        return TENANT.get();
    }

    static void runAs(String tenant, Runnable work) {
        TENANT.set(tenant);
        try {
            work.run();
        } finally {
            TENANT.remove();
        }
    }

    @Override
    public Map<String, String> save() {
        return Map.of("tenant", current());
    }

    @Override
    public Scope restore(Map<String, String> headers) {
        String previous = current();
        TENANT.set(headers.getOrDefault("tenant", ""));
        return () -> TENANT.set(previous);
    }
}
