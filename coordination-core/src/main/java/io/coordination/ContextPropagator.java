package io.coordination;

import java.util.Map;

/**
 * Carries a context of the application, such as a tenant, from a caller to the work that it causes: listeners,
 * operations, rollbacks and asynchronous transitions. Some of them run on another instance, much later. Define it as a
 * bean.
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
 * <p>Save a tenant in the header {@code tenant}. An operation is then refused if its id belongs to another tenant.
 *
 * <p>Headers are stored as plain text, so never save credentials. Implementations must be thread-safe.
 */
public interface ContextPropagator {

    /**
     * {@return the context of the calling thread, as headers} If this method throws, the message is not published, or
     * the operation or transition does not begin.
     */
    Map<String, String> save();

    /**
     * Sets the context on the calling thread, before the work and its transaction begin. If this method throws, that
     * attempt fails.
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
