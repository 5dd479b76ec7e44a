package io.coordination.spring.method;

import io.coordination.CoordinationException;
import io.coordination.Internal;
import java.lang.reflect.Method;
import java.util.Arrays;

/**
 * Thrown when a thread is interrupted while waiting for a lock or an execution slot in a call to a method that does not
 * declare {@link InterruptedException}. The method has not run, no lock is held, and the thread's interrupt flag is
 * set.
 */
public final class CallInterruptedException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    private CallInterruptedException(String awaited, Method method, InterruptedException cause) {
        super(
                "The thread was interrupted while it waited for " + awaited + ", so "
                        + method.getDeclaringClass().getSimpleName() + "." + method.getName()
                        + " was not run. Declare InterruptedException on the method to receive that exception"
                        + " instead.",
                cause);
    }

    /**
     * Returns the exception to throw to the caller. Must be called on the caller's thread.
     *
     * @param awaited a description of what the caller was waiting for
     * @throws InterruptedException if the method declares it
     *
     * @hidden
     */
    @Internal
    public static CallInterruptedException of(String awaited, Method method, InterruptedException interrupted)
            throws InterruptedException {
        if (Arrays.stream(method.getExceptionTypes())
                .anyMatch(type -> type.isAssignableFrom(InterruptedException.class))) {
            throw interrupted;
        }
        Thread.currentThread().interrupt();
        return new CallInterruptedException(awaited, method, interrupted);
    }
}
