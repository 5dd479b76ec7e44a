package io.coordination.spring.internal.fencing;

import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Fencing for annotated methods. */
public interface MethodFencing {

    /** For applications without JDBC. */
    MethodFencing NONE = (method, problems) -> {
        if (method.isRequired()) {
            problems.add("fenced: only JDBC and JPA transactions can be fenced. Add spring-boot-starter-jdbc and a"
                    + " DataSource, or remove the setting.");
        }
    };

    /** @param isRequired whether fencing is set for this lock, rather than for all locks */
    record FencedMethod(
            Method method, Class<?> targetClass, boolean isRequired, boolean isPublisher, boolean isCoroutine) {}

    /** Adds the reasons why the method cannot be fenced although it asks for that. Called at startup. */
    void validate(FencedMethod method, List<String> problems);

    /**
     * Returns a callback to run before each call, or null if the method needs none. The callback returns an action
     * to run after the call.
     */
    default @Nullable Supplier<Runnable> aroundCalls(Method method, Class<?> targetClass) {
        return null;
    }
}
