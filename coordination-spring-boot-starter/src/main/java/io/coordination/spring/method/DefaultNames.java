package io.coordination.spring.method;

import io.coordination.annotation.AtomicOperation;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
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
     * @param waits whether the method waits and runs later if its lock is busy
     */
    private record User(String beanName, @Nullable Object target, String place, boolean waits) {

        boolean isSameAs(User other) {
            return beanName.equals(other.beanName) || target != null && target == other.target;
        }
    }

    private final ConfigurableListableBeanFactory beans;
    private final Map<String, User> locks = new HashMap<>();
    private final Map<String, User> operations = new HashMap<>();

    DefaultNames(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /**
     * Adds a problem if one bean would prevent the other from running, and logs a warning if it would only make the
     * other wait.
     */
    void check(AnnotatedMethod read, Method method, String beanName, String place, List<String> problems) {
        LockedMethod lock = read.lock();
        Object target = ProxyMethod.innermost(beans.getSingleton(beanName));
        User user = new User(beanName, target, place, lock != null && lock.waits());
        if (read.declaredLocks().stream().anyMatch(DeclaredLock::hasDefaultName)) {
            String name = MethodNames.name(method);
            User other = other(locks, name, user);
            if (other != null && other.waits() && user.waits()) {
                log.warn("{}: {}", place, shared("lock", name, other, "one waits while the other runs"));
            } else if (other != null) {
                problems.add(shared("lock", name, other, "one is skipped while the other runs"));
            }
        }
        OperationMethod operation = read.operation();
        if (operation != null
                && operation.id() != null
                && Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(method, AtomicOperation.class))
                        .name()
                        .isEmpty()) {
            User other = other(operations, operation.name(), user);
            if (other != null) {
                problems.add(shared("operation", operation.name(), other, "calls with equal ids count as the same operation"));
            }
        }
    }

    private static @Nullable User other(Map<String, User> users, String name, User user) {
        User first = users.putIfAbsent(name, user);
        return first == null || first.isSameAs(user) ? null : first;
    }

    private static String shared(String what, String name, User other, String consequence) {
        return "its " + what + " has the default name \"" + name + "\", as does that of " + other.place() + ": " + consequence + ". Set name on one of them; if both inherit the method, override it to do so.";
    }
}
