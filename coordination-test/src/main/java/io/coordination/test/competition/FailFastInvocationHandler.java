package io.coordination.test.competition;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Keeps tests from waiting: a caller that cannot get its lock is rejected immediately, instead of after the configured
 * wait.
 */
record FailFastInvocationHandler(DistributedLockManager locks, CompetingLeaseStore leaseStore)
        implements InvocationHandler {

    static DistributedLockManager decorate(DistributedLockManager locks, CompetingLeaseStore leaseStore) {
        return (DistributedLockManager) Proxy.newProxyInstance(
                DistributedLockManager.class.getClassLoader(),
                new Class<?>[] {DistributedLockManager.class},
                new FailFastInvocationHandler(locks, leaseStore));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (method.isDefault() && !method.getName().equals("permits")) {
            // Default methods delegate to other methods, passing the options that apply.
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        if (arguments != null) {
            if (method.getName().equals("equals")) {
                return proxy == arguments[0];
            }
            if (arguments.length > 1
                    && arguments[0] instanceof Resource resource
                    && arguments[1] instanceof LockOptions options
                    && leaseStore.isWaitFutile(
                            resource, options.orElse(locks.optionsFor(resource)).permits())) {
                arguments[1] = options.withWaitAtMost(Duration.ZERO);
            }
        }
        try {
            return method.invoke(locks, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }
}
