package io.coordination.spring.internal.annotation;

import java.lang.reflect.Method;

/** Looks at the arguments of a locked method's calls. */
public interface ArgumentCheck {

    MethodCall around(Method method, MethodCall call);
}
