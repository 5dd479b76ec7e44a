package io.coordination.spring.actuate;

import io.coordination.Internal;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.channel.Channel;
import io.coordination.discovery.Discovery;
import io.coordination.election.InstanceCoordinator;
import io.coordination.jdbc.internal.fence.FenceWaits;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.peer.PeerState;
import io.coordination.runtime.LogText;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.internal.link.TooOldInstances;
import io.coordination.spring.internal.properties.ConfigurationAdvice;
import io.coordination.spring.internal.properties.ProcessedSettings;
import io.coordination.spring.permits.PermitLimits;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/**
 * Finds the current problems of this instance, for both the health indicator and the dashboard. It reads only in-memory
 * state, so it also works while the store is unavailable. Thread-safe.
 *
 * @param leaderTimeout how long a group may have no leader before this is reported as a problem
 * @param workProblems the problems of listeners, operations and jobs, which may read the store. The dashboard reads them once for all instances, so they are not among the {@link #findings}
 * @hidden
 */
@Internal
public record Diagnosis(
        CoordinationNode node,
        DistributedLockManager locks,
        @Nullable ThreadedLeaseStore store,
        @Nullable PeerStatus peers,
        @Nullable OperationsView operations,
        @Nullable MessagesView messages,
        @Nullable InstanceCoordinator coordinator,
        @Nullable PermitLimits permits,
        @Nullable FenceWaits fenceWaits,
        @Nullable ConfigurationAdvice configuration,
        Duration leaderTimeout,
        Supplier<List<Finding>> workProblems) {

    /** Creates a diagnosis that knows no problems of stored work. */
    public Diagnosis(
            CoordinationNode node,
            DistributedLockManager locks,
            @Nullable ThreadedLeaseStore store,
            @Nullable PeerStatus peers,
            @Nullable OperationsView operations,
            @Nullable MessagesView messages,
            @Nullable InstanceCoordinator coordinator,
            @Nullable PermitLimits permits,
            Duration leaderTimeout) {
        this(
                node,
                locks,
                store,
                peers,
                operations,
                messages,
                coordinator,
                permits,
                null,
                null,
                leaderTimeout,
                List::of);
    }

    private static final Resource PROBE = Resource.named("coordination-health");
    private static final LockOptions PROBE_OPTIONS =
            LockOptions.builtIn().withLease(Duration.ofSeconds(10)).withWaitAtMost(Duration.ZERO);
    private static final String STORE_ID_PREFIX = "store ";
    private static final String VOTING_ID_PREFIX = "voting ";

    /**
     * The health status that a problem causes, from least to most severe.
     *
     * @hidden
     */
    public enum Status {
        UP,
        OUT_OF_SERVICE,
        DOWN
    }

    /**
     * A problem and its remedy.
     *
     * @param id the same on all instances that detect the same problem
     * @param cause an error message, which may contain application data
     * @hidden
     */
    public record Finding(
            String id,
            Status status,
            String sentence,
            String remedy,
            @Nullable String cause) {

        Finding(String id, Status status, String sentence, String remedy) {
            this(id, status, sentence, remedy, null);
        }

        /** Creates a problem that leaves the health status {@code UP}. */
        static Finding whileUp(String id, String sentence, String remedy) {
            return new Finding(id, Status.UP, sentence, remedy);
        }
    }

    /** {@return a diagnosis of the components that are present in the application} */
    public static Diagnosis of(BeanFactory beans, Duration leaderTimeout) {
        return of(beans, UsedBeans.all(beans), leaderTimeout);
    }

    /** {@return a diagnosis of the components that are in use now} */
    public static Diagnosis of(BeanFactory beans, UsedBeans used, Duration leaderTimeout) {
        return new Diagnosis(
                beans.getBean(CoordinationNode.class),
                beans.getBean(DistributedLockManager.class),
                used.find(ThreadedLeaseStore.class),
                used.find(PeerStatus.class, Channel.class),
                used.find(OperationsView.class, AtomicOperationExecutor.class),
                used.find(MessagesView.class, CrossInstanceSynchronizer.class),
                used.find(InstanceCoordinator.class),
                used.find(PermitLimits.class),
                used.find(FenceWaits.class),
                beans.getBeanProvider(ConfigurationAdvice.class).getIfUnique(),
                leaderTimeout,
                List::of);
    }

    public Diagnosis withWorkProblems(Supplier<List<Finding>> value) {
        return new Diagnosis(
                node,
                locks,
                store,
                peers,
                operations,
                messages,
                coordinator,
                permits,
                fenceWaits,
                configuration,
                leaderTimeout,
                value);
    }

    /** {@return the id of the finding that another instance is unreachable or too old} */
    public static String unreachableId(String node) {
        return "instance " + node;
    }

    /** {@return whether the finding with this id is about the store or the voters, on which all locks depend} */
    public static boolean concernsStore(String id) {
        return id.startsWith(STORE_ID_PREFIX) || id.startsWith(VOTING_ID_PREFIX);
    }

    /**
     * {@return the problems, starting with those that affect locks}
     *
     * @param totals the lock counts of this instance, which the caller has already computed
     */
    public List<Finding> findings(LockTotals totals) {
        return Stream.of(
                        unavailableStore(),
                        votingProblems(),
                        ignoredProperties(),
                        leasesAtRisk(totals.atRisk()),
                        blockedFences(),
                        blockedOperations(),
                        discoveryProblems(),
                        tooOldInstances(),
                        permitMismatches(),
                        missingLeaders(),
                        failingListeners(),
                        unreachableInstances())
                .flatMap(findings -> findings)
                .toList();
    }

    /** Lets an idle instance notice that the store is available again. Does not block. */
    public void probeUnavailableStore() {
        if (store != null && store.problem() != null) {
            var unused = locks.acquireAsync(PROBE, PROBE_OPTIONS).thenAccept(Lease::close);
        }
    }

    private Stream<Finding> unavailableStore() {
        return Stream.ofNullable(store == null ? null : store.problem())
                .map(failure -> new Finding(
                        STORE_ID_PREFIX + node.id(),
                        Status.DOWN,
                        "The store does not answer the calls of " + node.id() + ".",
                        "Check the server and the connection pool. Until the store answers, no lock is granted and held leases may expire.",
                        LogText.describe(failure)));
    }

    private Stream<Finding> votingProblems() {
        if (peers == null) {
            return Stream.empty();
        }
        String id = VOTING_ID_PREFIX + node.id();
        PeerState state = peers.state();
        if (state == PeerState.RECOVERING) {
            return Stream.of(new Finding(
                    id,
                    Status.OUT_OF_SERVICE,
                    node.id() + " has just started and does not vote yet.",
                    "No action is needed. It waits until any vote from before its start has expired."));
        } else if (state == PeerState.SUPERSEDED) {
            return Stream.of(new Finding(
                    id,
                    Status.DOWN,
                    "Another process has taken the node id " + node.id() + ".",
                    "Give each instance its own coordination.node-id, and restart the older process."));
        }
        return peers.hasQuorum()
                ? Stream.empty()
                : Stream.of(new Finding(
                        id,
                        Status.DOWN,
                        peers.describeMissingQuorum(),
                        "Start the missing voters, or repair the network to them."));
    }

    private Stream<Finding> ignoredProperties() {
        return Stream.ofNullable(configuration)
                .flatMap(advice -> advice.ignoredProperties().stream())
                .map(problem -> Finding.whileUp("property " + problem, problem, ProcessedSettings.REMEDY));
    }

    private Stream<Finding> leasesAtRisk(int count) {
        return count == 0
                ? Stream.empty()
                : Stream.of(Finding.whileUp(
                        "renewal " + node.id(),
                        node.id() + " failed to renew " + count + (count == 1 ? " lease." : " leases."),
                        "Check the store and the network. A lease is lost if no renewal succeeds before it expires."));
    }

    private Stream<Finding> blockedFences() {
        return Stream.ofNullable(fenceWaits)
                .flatMap(waits -> waits.blockedLocks().stream())
                .map(lock -> Finding.whileUp(
                        "fence " + node.id() + " " + lock,
                        "The fencing check of " + lock + " on " + node.id() + " is waiting for the database.",
                        FenceWaits.ADVICE));
    }

    private Stream<Finding> blockedOperations() {
        return operations == null || !operations.counts().blocked()
                ? Stream.empty()
                : Stream.of(new Finding(
                        "blocked " + node.id(),
                        Status.OUT_OF_SERVICE,
                        "Operations wait on " + node.id()
                                + ", because operations that timed out or were canceled still occupy all slots.",
                        "Take a thread dump to see where they hang, or restart the instance."));
    }

    private Stream<Finding> discoveryProblems() {
        return Stream.ofNullable(peers == null ? null : peers.problem())
                .map(problem -> new Finding(
                        "discovery " + node.id(),
                        Status.UP,
                        node.id() + " cannot discover the other instances.",
                        "The log of " + node.id() + " has the reason.",
                        problem));
    }

    private Stream<Finding> tooOldInstances() {
        return Stream.ofNullable(peers)
                .flatMap(status -> status.tooOld().stream())
                .map(old -> Finding.whileUp(unreachableId(old), TooOldInstances.describe(old), TooOldInstances.REMEDY));
    }

    private Stream<Finding> permitMismatches() {
        return Stream.ofNullable(permits)
                .flatMap(limits -> limits.disagreements().stream())
                .map(
                        mismatch -> Finding.whileUp(
                                "permits " + mismatch.name(),
                                mismatch.name() + " has " + mismatch.localPermits() + " permits on " + node.id()
                                        + ", but " + mismatch.remotePermits() + " on " + mismatch.node() + ".",
                                "The larger number applies. Give all instances the same number, unless an update is in progress."));
    }

    private Stream<Finding> missingLeaders() {
        return Stream.ofNullable(coordinator)
                .flatMap(elections -> elections.groups().stream())
                .filter(group -> group.leader() == null && group.unchangedFor().compareTo(leaderTimeout) >= 0)
                .map(group -> Finding.whileUp(
                        "leader " + group.group(),
                        group.group() + " has had no leader for "
                                + group.unchangedFor().toSeconds() + " s.",
                        "Check that at least one instance is allowed to lead, and that it can acquire locks."));
    }

    private Stream<Finding> failingListeners() {
        return Stream.ofNullable(messages)
                .flatMap(view -> view.subscribers().stream())
                .filter(subscriber -> subscriber.attempt() > 1)
                .map(subscriber -> Finding.whileUp(
                        "retry " + node.id() + subscriber.name(),
                        subscriber.name() + " on " + node.id() + " is retrying a message of " + subscriber.topic()
                                + " (attempt " + subscriber.attempt() + ", " + subscriber.waiting() + " more waiting).",
                        "The log of " + node.id()
                                + " has the exception. If the last attempt fails, the message becomes a dead letter."));
    }

    /**
     * The status stays {@code UP}: every instance reports an unreachable instance, so a probe would otherwise restart
     * or drain all of them.
     */
    private Stream<Finding> unreachableInstances() {
        return Stream.ofNullable(peers)
                .flatMap(status -> status.unreachable().stream())
                .map(member -> Finding.whileUp(
                        unreachableId(member.node()),
                        member.node() + " is registered, but cannot be reached: "
                                + Objects.requireNonNullElse(member.problem(), "it does not respond."),
                        Discovery.UNREACHABLE_ADVICE));
    }
}
