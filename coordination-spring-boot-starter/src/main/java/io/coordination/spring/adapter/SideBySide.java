package io.coordination.spring.adapter;

import io.coordination.lock.DistributedLockManager;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.util.ClassUtils;

/** Lets the providers of ShedLock and the registries of Spring Integration in an application take a lease with each of their locks. */
public final class SideBySide implements BeanPostProcessor {
    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");
    private static final boolean HAS_SHEDLOCK =
            ClassUtils.isPresent("net.javacrumbs.shedlock.core.LockProvider", SideBySide.class.getClassLoader());
    private static final boolean HAS_INTEGRATION = ClassUtils.isPresent(
            "org.springframework.integration.support.locks.LockRegistry", SideBySide.class.getClassLoader());

    private final Supplier<DistributedLockManager> locks;

    /** The manager is asked for with the first lock. */
    public SideBySide(Supplier<DistributedLockManager> locks) {
        this.locks = locks;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        Object both = HAS_SHEDLOCK ? CoordinationLockProvider.beside(bean, locks) : bean;
        both = HAS_INTEGRATION ? SideBySideRegistry.beside(both, name, locks) : both;
        if (!both.getClass().equals(bean.getClass())) {
            log.info(
                    "The bean \"{}\" takes a lease with each lock. When all instances do so, replace it by a CoordinationLockProvider, or by a CoordinationLockRegistry of this name (LeaseLockRegistry with Spring Integration 6).",
                    name);
        }
        return both;
    }
}
