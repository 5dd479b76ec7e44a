package io.coordination.spring.autoconfigure;

import io.coordination.channel.Channel;
import io.coordination.deadlock.DeadlockDetector;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LongWaits;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.link.LinkRuntime;
import io.coordination.spring.internal.link.LocalInstance;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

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
    @Nullable
    DeadlockDetector coordinationDeadlockDetector(
            @Qualifier("coordinationLockManager") DistributedLockManager locks,
            CoordinationNode node,
            Channel channel,
            LocalInstance instance) {
        LongWaits waits = findLongWaits(locks, node);
        return waits == null
                ? null
                : DeadlockDetector.start(instance.id(), waits, channel, instance.time(), instance.scheduler());
    }

    /** Each instance in a deadlock has a long wait, so all of them open their links. */
    @Bean
    FeatureRuntime coordinationDeadlockDetectorRuntime(
            @Qualifier("coordinationLockManager") DistributedLockManager locks,
            CoordinationNode node,
            ObjectProvider<DeadlockDetector> detector,
            LinkRuntime links) {
        LongWaits waits = findLongWaits(locks, node);
        if (waits != null) {
            waits.addListener(links.gate::open);
        }
        return lifecycles -> lifecycles
                .add("DeadlockDetector", Phases.RECEIVERS)
                .behind(links.gate)
                .onFirstStart(detector::getIfAvailable);
    }

    private static @Nullable LongWaits findLongWaits(DistributedLockManager locks, CoordinationNode node) {
        // An application aspect may have wrapped the manager in a proxy
        DistributedLockManager unproxied =
                AopProxyUtils.getSingletonTarget(locks) instanceof DistributedLockManager target ? target : locks;
        // With the local store, the same resource on two instances refers to two different locks
        return node.store().equals("local")
                ? null
                : LockManagerBuilder.findLongWaits(unproxied).orElse(null);
    }
}
