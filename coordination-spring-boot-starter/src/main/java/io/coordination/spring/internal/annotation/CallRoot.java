package io.coordination.spring.internal.annotation;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * The root object of expressions that are evaluated for a method call. Expressions refer to its properties without a
 * {@code #}.
 */
public final class CallRoot {

    private final Method method;
    private final @Nullable Object target;
    private final @Nullable Object[] args;

    public CallRoot(Method method, @Nullable Object target, @Nullable Object[] args) {
        this.method = method;
        this.target = target;
        this.args = args;
    }

    public Method getMethod() {
        return method;
    }

    public String getMethodName() {
        return method.getName();
    }

    public @Nullable Object getTarget() {
        return target;
    }

    public @Nullable Object[] getArgs() {
        return args;
    }
}
