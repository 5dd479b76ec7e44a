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

    /** Returns what each call of the method must pass with its leases. The supplier runs on the caller's thread. */
    default Supplier<@Nullable Object> describeUse(Method method, Class<?> targetClass) {
        return () -> null;
    }
}
