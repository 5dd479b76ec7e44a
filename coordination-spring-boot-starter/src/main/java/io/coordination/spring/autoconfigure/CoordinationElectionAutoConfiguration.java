package io.coordination.spring.autoconfigure;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.VectorClock;
import io.coordination.election.CoordinatorBuilder;
import io.coordination.election.ElectionObserver;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.LeadershipListener;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.internal.election.ElectionRuntime;
import io.coordination.spring.internal.link.ExpectedUse;
import io.coordination.spring.internal.link.LinkRuntime;
import io.coordination.spring.internal.link.Links;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.store.MissingStore;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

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
            ObjectProvider<CrossInstanceSynchronizer> synchronizers,
            ObjectProvider<ElectionObserver> observers,
            ElectionRuntime runtime,
            ConfigurableListableBeanFactory beans,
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
        Optional.ofNullable(Links.findChannel(beans)).ifPresent(builder::channel);
        observers.orderedStream().forEach(builder::observer);
        // A bean may ask for its group while it is being created
        return runtime.build(builder, new ExpectedUse(beans, environment).leaderGroups());
    }

    /** Returns the system load as a percentage of all processors, or -1 if it is unknown. */
    private static int systemLoad() {
        OperatingSystemMXBean operatingSystem = ManagementFactory.getOperatingSystemMXBean();
        double loadAverage = operatingSystem.getSystemLoadAverage();
        return loadAverage < 0 ? -1 : (int) (100 * loadAverage / operatingSystem.getAvailableProcessors());
    }

    @Bean
    ElectionRuntime coordinationElectionRuntime(
            CoordinationProperties properties,
            ObjectProvider<InstanceCoordinator> coordinators,
            ObjectProvider<LeadershipListener> listeners,
            ApplicationEventPublisher publisher,
            LinkRuntime links,
            ObjectProvider<MissingStore> missingStore) {
        return new ElectionRuntime(
                properties.election().groups().keySet(),
                SingletonSupplier.of(coordinators::getObject)::obtain,
                listeners,
                publisher,
                links.gate,
                missingStore);
    }
}
