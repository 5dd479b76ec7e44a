package io.coordination.spring.internal.fence;

import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;

/** Fencing for annotated methods. */
public interface MethodFencing {

    /** @param isRequired whether fencing is set for this lock, rather than for all locks */
    record FencedMethod(
            Method method, Class<?> targetClass, boolean isRequired, boolean isPublisher, boolean isCoroutine) {

        /** Adds a problem if the method requires fencing, and otherwise logs a warning. */
        void reportObstacle(String obstacle, List<String> problems) {
            if (isRequired) {
                problems.add("fenced: " + obstacle + " Check the fencing token yourself, and remove the setting.");
            } else {
                LoggerFactory.getLogger("io.coordination.lock")
                        .warn(
                                "{} is not fenced: {} Check the fencing token yourself, and set fenced = false.",
                                ClassUtils.getQualifiedMethodName(method, targetClass),
                                obstacle);
            }
        }
    }

    /** Adds the reasons why the method cannot be fenced although it asks for that. Called at startup. */
    void validate(FencedMethod method, List<String> problems);

    /**
     * Returns a callback to run before each call, or null if the method needs none. The callback returns an action
     * to run after the call.
     */
    default @Nullable Supplier<Runnable> aroundCalls(Method method, Class<?> targetClass) {
        return null;
    }

    /** Notes that the current call takes no lock, so that the next lock on this thread comes from code. */
    default void onNothingToLock() {}
}
