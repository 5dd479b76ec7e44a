package io.coordination.spring.internal.advice;

import io.coordination.annotation.AtomicOperation;
import io.coordination.spring.internal.annotation.AnnotatedBean;
import io.coordination.spring.internal.annotation.MethodNames;
import io.coordination.spring.internal.lock.DeclaredLock;
import io.coordination.spring.internal.lock.LockedMethod;
import io.coordination.spring.internal.operation.OperationMethod;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Detects different beans whose locks or operations have the same default name. A default name contains the simple
 * class name, which need not be unique, and several beans may inherit the same method.
 */
final class DefaultNames {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /**
     * A bean that uses a default name.
     *
     * @param target the target object, which may be registered under several bean names; null if it has not been
     *     created yet
     * @param mayWait whether the method waits and runs later if its lock is busy
     */
    private record Usage(String beanName, @Nullable Object target, String location, boolean mayWait) {

        boolean isSameBeanAs(Usage other) {
            return beanName.equals(other.beanName) || target != null && target == other.target;
        }
    }

    private final Map<String, Usage> locks = new HashMap<>();
    private final Map<String, Usage> operations = new HashMap<>();

    /**
     * Reports a problem if two beans share a default name and one could prevent the other from running. Only logs a
     * warning if one would merely wait for the other.
     */
    public void check(
            AnnotatedMethod annotated, Method method, AnnotatedBean bean, String location, List<String> problems) {
        LockedMethod lock = annotated.lock();

        Usage usage = new Usage(bean.name(), bean.target(), location, lock != null && lock.mayWait());
        if (annotated.declaredLocks().stream().anyMatch(DeclaredLock::hasDefaultName)) {
            String name = MethodNames.defaultName(method);
            Usage other = findConflict(locks, name, usage);
            if (other != null && other.mayWait() && usage.mayWait()) {
                log.warn("{}: {}", location, conflictMessage("lock", name, other, "one waits while the other runs"));
            } else if (other != null) {
                problems.add(conflictMessage("lock", name, other, "one is skipped while the other runs"));
            }
        }
        OperationMethod operation = annotated.operation();
        if (operation != null
                && operation.id() != null
                && Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(method, AtomicOperation.class))
                        .name()
                        .isEmpty()) {
            Usage other = findConflict(operations, operation.name(), usage);
            if (other != null) {
                problems.add(conflictMessage(
                        "operation", operation.name(), other, "calls with equal ids count as the same operation"));
            }
        }
    }

    private static @Nullable Usage findConflict(Map<String, Usage> usages, String name, Usage usage) {
        Usage first = usages.putIfAbsent(name, usage);
        return first == null || first.isSameBeanAs(usage) ? null : first;
    }

    private static String conflictMessage(String kind, String name, Usage other, String consequence) {
        return "its " + kind + " has the default name \"" + name + "\", as does that of " + other.location() + ": "
                + consequence + ". Set name on one of them; if both inherit the method, override it to do so.";
    }
}
