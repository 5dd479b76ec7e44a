package io.coordination.runtime;

import org.jspecify.annotations.Nullable;

/**
 * The call of a listener that every instance makes for a message. Internal.
 *
 * @param message the id of the message; its text is the same on all instances
 */
public record RunningListener(String name, Object message) {

    private static final ThreadLocal<@Nullable RunningListener> CURRENT = new ThreadLocal<>();

    /** {@return the call that this thread is in; null if there is none} */
    public static @Nullable RunningListener current() {
        return CURRENT.get();
    }

    /** Makes this the current call of this thread, until {@link #leave}. */
    public void enter() {
        CURRENT.set(this);
    }

    /** Ends the current call of this thread, if there is one. */
    public static void leave() {
        CURRENT.set(null);
    }
}
