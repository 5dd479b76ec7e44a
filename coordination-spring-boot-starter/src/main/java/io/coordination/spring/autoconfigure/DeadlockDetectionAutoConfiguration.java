package io.coordination.spring.autoconfigure;

import io.coordination.channel.Channel;
import io.coordination.deadlock.DeadlockDetector;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LongWaits;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.autoconfigure.internal.instance.LocalInstance;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * Auto-configuration that breaks deadlocks between linked instances. The lock manager itself breaks deadlocks within
 * one instance.
 */
@AutoConfiguration(after = CoordinationAutoConfiguration.class)
@ConditionalOnSingleCandidate(Channel.class)
// With a user-defined lock manager, it is unknown whether the linked instances share its store
@ConditionalOnBean(name = "coordinationLockManager")
public final class DeadlockDetectionAutoConfiguration {

    @Bean
    @Lazy(false)
    @Nullable
    DeadlockDetector coordinationDeadlockDetector(
            @Qualifier("coordinationLockManager") DistributedLockManager locks,
            CoordinationNode node,
            Channel channel,
            LocalInstance instance) {
        // An application aspect may have wrapped the manager in a proxy
        DistributedLockManager unproxied =
                AopProxyUtils.getSingletonTarget(locks) instanceof DistributedLockManager target ? target : locks;
        LongWaits waits = LockManagerBuilder.findLongWaits(unproxied).orElse(null);
        // With the local store, the same resource on two instances refers to two different locks
        return waits == null || node.store().equals("local")
                ? null
                : DeadlockDetector.start(instance.id(), waits, channel, instance.time(), instance.scheduler());
    }
}
