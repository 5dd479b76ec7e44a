package io.coordination.spring.autoconfigure;

import io.coordination.channel.Channel;
import io.coordination.deadlock.DeadlockDetector;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LongWaits;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.internal.annotation.ProxyMethod;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.link.LinkRuntime;
import io.coordination.spring.internal.link.LocalInstance;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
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
        return findLongWaits(locks, node)
                .map(waits ->
                        DeadlockDetector.start(instance.id(), waits, channel, instance.time(), instance.scheduler()))
                .orElse(null);
    }

    /** Each instance in a deadlock has a long wait, so all of them open their links. */
    @Bean
    FeatureRuntime coordinationDeadlockRuntime(
            @Qualifier("coordinationLockManager") DistributedLockManager locks,
            CoordinationNode node,
            LinkRuntime links,
            ObjectProvider<DeadlockDetector> detector) {
        return lifecycles -> findLongWaits(locks, node).ifPresent(waits -> {
            waits.addListener(links.gate::open);
            if (!waits.list().isEmpty()) {
                links.gate.open();
            }
            lifecycles.add("Deadlocks", Phases.RECEIVERS).behind(links.gate).onFirstStart(detector::getIfAvailable);
        });
    }

    /** With the local store, the same resource is a different lock on each instance. */
    private static Optional<LongWaits> findLongWaits(DistributedLockManager locks, CoordinationNode node) {
        // An application aspect may have wrapped the manager in a proxy
        Object own = Objects.requireNonNull(ProxyMethod.getUltimateTarget(locks));
        return node.store().equals("local")
                ? Optional.empty()
                : LockManagerBuilder.findLongWaits((DistributedLockManager) own);
    }
}
