package io.coordination.spring.autoconfigure;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.VectorClock;
import io.coordination.channel.Channel;
import io.coordination.election.CoordinatorBuilder;
import io.coordination.election.ElectionObserver;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.LeadershipListener;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.autoconfigure.internal.instance.LocalInstance;
import io.coordination.spring.autoconfigure.internal.lifecycle.ApplicationEvents;
import io.coordination.spring.autoconfigure.internal.lifecycle.CoordinationLifecycle;
import io.coordination.spring.autoconfigure.internal.lifecycle.Phases;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Auto-configuration for leader election. */
@AutoConfiguration(after = {CoordinationAutoConfiguration.class, CoordinationMessagesAutoConfiguration.class})
@ConditionalOnSingleCandidate(DistributedLockManager.class)
public final class CoordinationElectionAutoConfiguration {

    @Bean(destroyMethod = "close")
    @ConditionalOnMissingBean
    InstanceCoordinator coordinationInstanceCoordinator(
            CoordinationProperties properties,
            DistributedLockManager locks,
            LocalInstance localInstance,
            ObjectProvider<Channel> channel,
            ObjectProvider<CrossInstanceSynchronizer> synchronizers,
            ObjectProvider<ElectionObserver> observers,
            Environment environment) {
        CoordinatorBuilder builder = new CoordinatorBuilder(localInstance.id(), locks)
                .timeSource(localInstance.time())
                .scheduler(localInstance.scheduler())
                .load(CoordinationElectionAutoConfiguration::systemLoad)
                .clock(() -> {
                    CrossInstanceSynchronizer synchronizer = synchronizers.getIfUnique();
                    return synchronizer == null
                            ? VectorClock.empty()
                            : synchronizer.status().clock();
                });
        properties.election().groups().forEach((name, group) -> builder.group(name, group.settings()));
        CommonConfiguration.createVirtualThreadExecutor("coordination-election-", environment)
                .ifPresent(builder::callbacks);
        channel.ifUnique(builder::channel);
        observers.orderedStream().forEach(builder::observer);
        return builder.build();
    }

    /** Returns the system load as a percentage of all processors, or -1 if it is unknown. */
    private static int systemLoad() {
        OperatingSystemMXBean operatingSystem = ManagementFactory.getOperatingSystemMXBean();
        double loadAverage = operatingSystem.getSystemLoadAverage();
        return loadAverage < 0 ? -1 : (int) (100 * loadAverage / operatingSystem.getAvailableProcessors());
    }

    @Bean
    CoordinationLifecycle coordinationElectionLifecycle(
            InstanceCoordinator coordinator,
            ObjectProvider<LeadershipListener> listeners,
            ApplicationEvents events,
            ApplicationContext context) {
        return new CoordinationLifecycle(Phases.ELECTION, context)
                // Listeners are registered before the first election
                .onFirstStart(() -> {
                    coordinator
                            .groups()
                            .forEach(group ->
                                    events.createLeadershipEvents(group).registerListeners(coordinator));
                    listeners.orderedStream().forEach(coordinator::watch);
                })
                .onEveryStart(coordinator::start)
                .keepAliveIf(() -> coordinator.groups().stream()
                        .anyMatch(group -> group.settings().mayLead()))
                .onPause(coordinator::pause)
                .onClose(coordinator::shutDown);
    }
}
