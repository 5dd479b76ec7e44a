package io.coordination.spring.autoconfigure;

import io.coordination.channel.Channel;
import io.coordination.deadlock.DeadlockDetector;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.lock.LockRuntime;
import org.jspecify.annotations.Nullable;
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
    DeadlockDetector coordinationDeadlockDetector(LockRuntime locks, Channel channel, LocalInstance instance) {
        return locks.findLongWaits()
                .map(waits ->
                        DeadlockDetector.start(instance.id(), waits, channel, instance.time(), instance.scheduler()))
                .orElse(null);
    }
}
