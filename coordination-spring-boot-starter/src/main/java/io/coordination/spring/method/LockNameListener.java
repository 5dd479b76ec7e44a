package io.coordination.spring.method;

/**
 * Learns the names of the locks that annotated methods use. Every bean of this type is called once for each name at start-up, on the thread that starts the
 * application. An exception stops the application.
 */
@FunctionalInterface
public interface LockNameListener {

    /** An annotated method uses the lock of this name, as it is written in meters and properties. */
    void lockNamed(String name);

    /** As {@link #lockNamed(String)}, which it calls by default, with the number of permits of the lock. */
    default void lockNamed(String name, int permits) {
        lockNamed(name);
    }
}
