package io.coordination;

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
class FileCyclesTests {

    private static final List<String> ONE_JOB = List.of(
            // A type and its builder
            "AtomicOperationExecutor OperationExecutorBuilder TurnExecutor",
            "ConnectionsBuilder PublishedConnections",
            "DistributedLockManager LockManagerBuilder StripedLockManager",
            "PeerChannel PeerChannelBuilder",
            "PeerLeaseStore PeerLeaseStoreBuilder",
            "PeerSynchronizer SynchronizerBuilder TransactionalSynchronizer",
            "StateDefinition StateDefinitionBuilder",
            "Transition TransitionBuilder TransitionContext",
            // Value types whose public signatures refer to each other, and their validators
            "AsyncOperationBody Dependency DependencyOrder InterceptedCall Operation OperationBody OperationContext OperationHandle OperationInterceptor OperationReport RollbackReport",
            "CoordinationProperties PeerRules PropertyRules",
            "LockNotAcquiredException Refusal",
            "TransitionFailedException TransitionResult",
            // A sealed type and its implementations
            "Dialect H2Dialect MySqlDialect OtherDialect PostgresDialect",
            // The state of one operation, claim or handle
            "Caller Run Step Turn Undoing Wait",
            "CallView OperationCall UnseenWaits",
            "Claim Replies",
            "LeaseHandle ThreadFrames");

    private final Map<JavaClass, Set<JavaClass>> uses = new HashMap<>();

    @Test
    void thereAreNoOtherCycles() {
        for (JavaClass type : ProductClasses.ALL) {
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                uses.computeIfAbsent(file(type), first -> new HashSet<>())
                        .add(file(dependency.getTargetClass().getBaseComponentType()));
            }
        }
        Map<JavaClass, Set<JavaClass>> reached = new HashMap<>();
        uses.keySet().forEach(file -> reached.put(file, reach(file, new HashSet<>())));
        Set<String> cycles = new TreeSet<>();
        reached.forEach((file, others) -> cycles.add(others.stream()
                .filter(other -> reached.getOrDefault(other, Set.of()).contains(file))
                .map(JavaClass::getSimpleName)
                .sorted()
                .collect(Collectors.joining(" "))));

        assertThat(cycles).filteredOn(files -> files.contains(" ")).containsExactlyInAnyOrderElementsOf(ONE_JOB);
    }

    private Set<JavaClass> reach(JavaClass from, Set<JavaClass> seen) {
        if (seen.add(from)) {
            uses.getOrDefault(from, Set.of()).forEach(next -> reach(next, seen));
        }
        return seen;
    }

    private static JavaClass file(JavaClass type) {
        return type.getEnclosingClass().map(FileCyclesTests::file).orElse(type);
    }
}
