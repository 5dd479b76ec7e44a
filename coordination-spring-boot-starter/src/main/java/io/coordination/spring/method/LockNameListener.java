package io.coordination.spring.method;

/**
 * Callback that receives the names of the locks that annotated methods use. Every bean of this type is called once per
 * name at startup, on the thread that starts the application. An exception fails startup.
 */
@FunctionalInterface
public interface LockNameListener {

    /**
     * Called when an annotated method is found to use a lock.
     *
     * @param name the lock name, as it appears in meters and properties
     */
    void lockNamed(String name);

    /**
     * Variant of {@link #lockNamed(String)} that also receives the lock's number of permits. Delegates to that method
     * by default.
     */
    default void lockNamed(String name, int permits) {
        lockNamed(name);
    }
}
