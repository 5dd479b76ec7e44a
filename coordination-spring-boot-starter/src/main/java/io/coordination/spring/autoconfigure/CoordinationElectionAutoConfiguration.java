package io.coordination.spring.autoconfigure;

import io.coordination.annotation.LeaderOnly;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.VectorClock;
import io.coordination.election.CoordinatorBuilder;
import io.coordination.election.ElectionObserver;
import io.coordination.election.GroupSettings;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.LeadershipListener;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.internal.annotation.BeanAnnotations;
import io.coordination.spring.internal.lifecycle.ApplicationEvents;
import io.coordination.spring.internal.lifecycle.CoordinationLifecycle;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.link.Links;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.settings.VariableNames;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ApplicationContext;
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
            ListableBeanFactory beans,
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
        findUnconfiguredGroups(properties.election(), beans, environment)
                .forEach(name -> builder.group(name, GroupSettings.defaults()));
        CommonConfiguration.createVirtualThreadExecutor("coordination-election-", environment)
                .ifPresent(builder::callbacks);
        Optional.ofNullable(Links.findChannel(beans)).ifPresent(builder::channel);
        observers.orderedStream().forEach(builder::observer);
        return builder.build();
    }

    /**
     * Finds the groups that only a {@code @LeaderOnly} declares. An invalid name is left to the validation of annotated
     * methods. So is another spelling of a configured group, whose settings would otherwise be ignored.
     */
    private static Stream<String> findUnconfiguredGroups(
            ElectionProperties election, ListableBeanFactory beans, Environment environment) {
        Set<String> configured =
                election.groups().keySet().stream().map(VariableNames::letters).collect(Collectors.toSet());
        return BeanAnnotations.find(beans, LeaderOnly.class).stream()
                .map(annotation -> environment.resolvePlaceholders(annotation.group()))
                .filter(name ->
                        !name.contains("${") && isValidName(name) && !configured.contains(VariableNames.letters(name)));
    }

    private static boolean isValidName(String group) {
        try {
            GroupSettings.requireName(group);
            return true;
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }

    /** Returns the system load as a percentage of all processors, or -1 if it is unknown. */
    private static int systemLoad() {
        OperatingSystemMXBean operatingSystem = ManagementFactory.getOperatingSystemMXBean();
        double loadAverage = operatingSystem.getSystemLoadAverage();
        return loadAverage < 0 ? -1 : (int) (100 * loadAverage / operatingSystem.getAvailableProcessors());
    }

    @Bean
    CoordinationLifecycle coordinationElectionLifecycle(
            ObjectProvider<InstanceCoordinator> coordinators,
            ObjectProvider<LeadershipListener> listeners,
            ApplicationEvents events,
            StartGate links,
            ApplicationContext context) {
        Supplier<InstanceCoordinator> coordinator = SingletonSupplier.of(coordinators::getObject)::obtain;
        return new CoordinationLifecycle(Phases.ELECTION, context)
                .behind(links)
                // Listeners are registered before the first election
                .onFirstStart(() -> {
                    coordinator
                            .get()
                            .groups()
                            .forEach(group ->
                                    events.createLeadershipEvents(group).registerListeners(coordinator.get()));
                    listeners.orderedStream().forEach(coordinator.get()::watch);
                })
                .onEveryStart(() -> coordinator.get().start())
                .keepAliveIf(() -> coordinator.get().groups().stream()
                        .anyMatch(group -> group.settings().mayLead()))
                .onPause(() -> coordinator.get().pause())
                .onClosing(() -> coordinator.get().withdrawCandidacy())
                .onClose(() -> coordinator.get().shutDown());
    }
}
