package io.coordination;

import java.util.Map;

/**
 * Carries a context of the application, such as a tenant, from the code that publishes a message or calls a durable
 * operation to its listeners and its rollback. Those may run on another instance, much later. Define it as a bean.
 *
 * <pre>{@code
 * public Map<String, String> save() {
 *     return TENANT.get() == null ? Map.of() : Map.of("tenant", TENANT.get());
 * }
 *
 * public Scope restore(Map<String, String> headers) {
 *     TENANT.set(headers.get("tenant"));
 *     return TENANT::remove;
 * }
 * }</pre>
 *
 * <p>Headers are stored as plain text, so never save credentials. Implementations must be thread-safe.
 */
public interface ContextPropagator {

    /**
     * {@return the context of the calling thread, as headers} If this method throws, the message is not published, or
     * the operation does not begin.
     */
    Map<String, String> save();

    /**
     * Sets the context on the calling thread, before the transaction of a listener or rollback begins. If this method
     * throws, that attempt fails.
     *
     * @param headers all headers of the work. They lack the saved ones if an earlier version has stored it
     */
    Scope restore(Map<String, String> headers);

    /** Keeps a context on a thread until it is closed. */
    @FunctionalInterface
    interface Scope extends AutoCloseable {

        /** Removes the context. Called on the same thread, after the transaction has ended. */
        @Override
        void close();
    }
}
