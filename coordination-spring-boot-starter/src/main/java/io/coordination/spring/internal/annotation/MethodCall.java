package io.coordination.spring.internal.annotation;

import java.lang.reflect.UndeclaredThrowableException;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/** Strategy for running the calls of one annotated method. Implementations are thread-safe. */
@FunctionalInterface
public interface MethodCall {

    MethodCall PROCEED = MethodInvocation::proceed;

    @Nullable
    Object run(MethodInvocation invocation) throws Throwable;

    /** Runs the call, and wraps any throwable that is neither an exception nor an error. */
    default @Nullable Object call(MethodInvocation invocation) throws Exception {
        try {
            return run(invocation);
        } catch (Exception | Error failure) {
            throw failure;
        } catch (Throwable other) {
            throw new UndeclaredThrowableException(other);
        }
    }
}
