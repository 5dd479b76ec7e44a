package io.coordination;

import static io.coordination.ProductClasses.topLevelClassOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Verifies that dependency cycles exist only between files that share a single responsibility. */
abstract class FileCycleRules {

    private static final List<String> ALLOWED_CYCLES = List.of(
            // A type and its builder
            "AtomicOperationExecutor DefaultOperationExecutor OperationExecutorBuilder",
            "ConnectionsBuilder PublishedConnections",
            "DistributedLockManager LockManagerBuilder StripedLockManager",
            "PeerChannel PeerChannelBuilder",
            "PeerLeaseStore PeerLeaseStoreBuilder",
            "PeerSynchronizer SynchronizerBuilder TransactionalSynchronizer",
            "StateDefinition StateDefinitionBuilder",
            "Transition TransitionBuilder TransitionContext",
            // Value types whose public signatures refer to each other, and their validators
            "AsyncOperationBody Dependency DependencyOrder InterceptedCall Operation OperationBody OperationContext OperationHandle OperationInterceptor OperationReport RollbackReport",
            "CacheRegion CacheSlot",
            "CoordinationProperties PeerRules PropertyRules",
            "LockNotAcquiredException Refusal",
            "TransitionFailedException TransitionResult",
            // A sealed type and its implementations
            "Dialect GenericDialect H2Dialect MySqlDialect PostgresDialect",
            "LockDialect MySqlLockDialect PostgresLockDialect",
            // A registry and its callback
            "FeatureRuntime Lifecycles",
            // The state of one operation, lock claim or lease handle
            "OperationRun OperationTask RollbackStack Step",
            "Claim PendingReplies",
            "LeaseHandle ThreadHolds",
            "OperationCall StepEffects StepLock",
            // The record of holders and waiters, which is a graph
            "FenceableLease Hold LeaseOwner PoolGuard Wait WaitGraph");

    private final Map<JavaClass, Set<JavaClass>> dependencies = new HashMap<>();

    @Test
    void onlyAllowedCyclesExist() {
        for (JavaClass type : ProductClasses.CORE_AND_STARTER) {
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                dependencies
                        .computeIfAbsent(topLevelClassOf(type), key -> new HashSet<>())
                        .add(topLevelClassOf(dependency.getTargetClass().getBaseComponentType()));
            }
        }
        Map<JavaClass, Set<JavaClass>> reachable = new HashMap<>();
        dependencies.keySet().forEach(file -> reachable.put(file, collectReachable(file, new HashSet<>())));
        Set<String> cycles = new TreeSet<>();
        reachable.forEach((file, reachableFiles) -> cycles.add(reachableFiles.stream()
                .filter(other -> reachable.getOrDefault(other, Set.of()).contains(file))
                .map(JavaClass::getSimpleName)
                .sorted()
                .collect(Collectors.joining(" "))));

        assertThat(cycles).filteredOn(files -> files.contains(" ")).containsExactlyInAnyOrderElementsOf(ALLOWED_CYCLES);
    }

    private Set<JavaClass> collectReachable(JavaClass from, Set<JavaClass> visited) {
        if (visited.add(from)) {
            dependencies.getOrDefault(from, Set.of()).forEach(next -> collectReachable(next, visited));
        }
        return visited;
    }
}
