package io.coordination.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.peer.PeerMessage.Ask;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests which processes belong to a group of voters, and which responses other processes receive. */
class PeerMembershipTests {

    private static final Resource SEAT = Resource.named("seat");
    private static final Duration MAX_GRANT = Duration.ofSeconds(2);
    private static final List<String> VOTERS = List.of("a", "b", "c");

    private final VirtualTime time = new VirtualTime();
    private final Map<String, PeerLeaseStore> stores = new HashMap<>();
    private final List<AcquireAnswer> acquireResponses = new ArrayList<>();

    @Test
    void groupMismatchErrorDescribesTheOtherGroup() {
        start("a", group(VOTERS), 1);
        start("b", group(VOTERS), 1);
        start("c", group(VOTERS), 1);
        PeerLeaseStore other = start("p", group(List.of("a", "b", "c", "d")), 1);
        time.advance(MAX_GRANT.multipliedBy(2));
        acquire(other, "p", 1, MAX_GRANT);
        time.advance(Duration.ofSeconds(2));
        assertThat(other.refusals()).containsOnlyKeys("a", "b", "c");
        assertThat(other.refusals().get("a")).contains("voters [a, b, c]").contains("coordination.peers");
        assertThat(acquireResponses.get(0))
                .isInstanceOfSatisfying(
                        AcquireAnswer.Unknown.class,
                        unknown -> assertThat(unknown.cause())
                                .hasMessageContaining("0 of 4 voters answered")
                                .hasMessageContaining("No response from: [d]")
                                .hasMessageContaining("a is configured with a different group: voters [a, b, c]"));
    }

    @Test
    void refusalIsClearedOnceVoterAcceptsAgain() {
        VOTERS.forEach(voter -> start(voter, group(VOTERS), 1));
        PeerLeaseStore store = start("p", group(VOTERS), 1);
        time.advance(MAX_GRANT.multipliedBy(2));
        acquire(store, "p", 1, MAX_GRANT.multipliedBy(5));
        assertThat(store.refusals().get("a")).contains("exceeds the maximum of 2 s");
        store.release(SEAT, ticket("p", 1), answer -> {});
        assertThat(store.refusals()).as("after the confirmations").containsOnlyKeys(VOTERS);
        acquire(store, "p", 1, MAX_GRANT);
        assertThat(acquireResponses.get(acquireResponses.size() - 1)).isInstanceOf(AcquireAnswer.Granted.class);
        assertThat(store.refusals()).isEmpty();
    }

    @Test
    void voterRejectsTicketOfAnotherProcess() {
        VOTERS.forEach(voter -> start(voter, group(VOTERS), 1));
        PeerLeaseStore store = start("p", group(VOTERS), 1);
        time.advance(MAX_GRANT.multipliedBy(2));
        PeerMessage foreignTicketRequest =
                new Ask(SEAT, time.now(), ticket("q", 1), time.now().micros(), MAX_GRANT, false, false);
        deliver(new Envelope(
                new ProcessId("p", 1), "a", Envelope.ANY, group(VOTERS).fingerprint(), foreignTicketRequest));
        assertThat(store.refusals().get("a")).contains("a ticket of q/1");
    }

    @Test
    void supersededProcessStopsAndReportsReason() {
        start("b", group(VOTERS), 1);
        start("c", group(VOTERS), 1);
        PeerLeaseStore supersededStore = start("a", group(VOTERS), 1);
        time.advance(MAX_GRANT.multipliedBy(2));
        acquire(supersededStore, "a", 1, MAX_GRANT);
        assertThat(acquireResponses.get(0)).isInstanceOf(AcquireAnswer.Granted.class);
        PeerLeaseStore newerStore = start("a", group(VOTERS), 2);
        assertThat(newerStore.state()).isEqualTo(PeerState.READY);
        supersededStore.receive(new Envelope(
                new ProcessId("a", 2), "a", Envelope.ANY, group(VOTERS).fingerprint(), new PeerMessage.Read(1)));
        assertThat(supersededStore.state()).isEqualTo(PeerState.SUPERSEDED);

        List<RenewAnswer> renewResponses = new ArrayList<>();
        supersededStore.renew(request("a", 1, MAX_GRANT), renewResponses::add);
        assertThat(renewResponses).containsExactly(new RenewAnswer.NotHeld());
        acquire(supersededStore, "a", 1, MAX_GRANT);
        assertThat(acquireResponses.get(1))
                .isInstanceOfSatisfying(
                        AcquireAnswer.Unknown.class,
                        unknown -> assertThat(unknown.cause())
                                .hasMessageContaining(
                                        "a newer process of a was detected, with incarnation 2; this process"
                                                + " has 1")
                                .hasMessageContaining("coordination.node-id"));
    }

    /** After a suspension, the lock manager has not yet been notified that the lease is no longer reliable. */
    @Test
    void leaseHeldAcrossSuspensionIsNotGrantedAgainLocally() {
        VOTERS.forEach(voter -> start(voter, group(VOTERS), 1));
        PeerLeaseStore store = start("p", group(VOTERS), 1);
        time.advance(MAX_GRANT.multipliedBy(2));
        acquire(store, "p", 1, MAX_GRANT);
        time.suspend(Duration.ofMillis(1_500));
        Ticket otherTicket = new Ticket(2_000_000, new ProcessId("p", 1));
        store.acquire(
                new LeaseRequest(SEAT, otherTicket, MAX_GRANT, new Holder(otherTicket.owner(), "test"), time.now()),
                acquireResponses::add);
        assertThat(acquireResponses.get(1)).isInstanceOf(AcquireAnswer.Busy.class);
        assertThat(store.claims()).isEqualTo(1);
        List<RenewAnswer> renewResponses = new ArrayList<>();
        store.renew(request("p", 1, MAX_GRANT), renewResponses::add);
        assertThat(renewResponses).containsExactly(new RenewAnswer.NotHeld());
        assertThat(store.claims()).isZero();
    }

    @Test
    void closedStoreReportsShutdown() {
        PeerLeaseStore store = start("p", group(VOTERS), 1);
        store.close();
        acquire(store, "p", 1, MAX_GRANT);
        List<RenewAnswer> renewResponses = new ArrayList<>();
        store.renew(request("p", 1, MAX_GRANT), renewResponses::add);
        assertThat(acquireResponses)
                .singleElement()
                .isInstanceOfSatisfying(
                        AcquireAnswer.Unknown.class,
                        unknown -> assertThat(unknown.cause()).hasMessageContaining("shutting down"));
        assertThat(renewResponses).singleElement().isInstanceOf(RenewAnswer.Unknown.class);
    }

    @Test
    void votersMustChangeOneAtATime() {
        PeerGroup newGroup = group(List.of("a", "b", "d"));
        assertThatThrownBy(() -> builder("a", newGroup, 1).previousVoters(VOTERS))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("The voters must change one at a time")
                .hasMessageContaining("adds 1 [d]")
                .hasMessageContaining("removes 1 [c]")
                .hasMessageContaining("previous-members");
        assertThat(builder("a", newGroup, 1).previousVoters(List.of("a", "b")).recoveryMode())
                .isEqualTo(Recovery.Mode.WAIT);
        assertThat(builder("a", newGroup, 1)
                        .previousVoters(List.of("d", "b", "a"))
                        .recoveryMode())
                .isEqualTo(Recovery.Mode.READ_OR_WAIT);
    }

    @Test
    void freshStartRequiresWorkersToBeDisabled() {
        assertThatThrownBy(() -> builder("a", group(VOTERS), 1).fresh(true))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("coordination.peers.workers=false");
        PeerGroup votersOnly = new PeerGroup(VOTERS, MAX_GRANT, Duration.ofSeconds(1), false);
        assertThat(builder("a", votersOnly, 1).fresh(true).recoveryMode()).isEqualTo(Recovery.Mode.FRESH);
    }

    @Test
    void voterReportsDiskFailureAndRecovers() {
        boolean[] diskWorks = {false};
        for (String voter : VOTERS) {
            PeerLeaseStore store = builder(voter, group(VOTERS), 1)
                    .tokenCeiling(new TokenCeiling() {
                        @Override
                        public long stored() {
                            return 0;
                        }

                        @Override
                        public CompletionStage<?> raise(long ceiling) {
                            return diskWorks[0]
                                    ? CompletableFuture.completedFuture(null)
                                    : CompletableFuture.failedFuture(new IllegalStateException("no space left"));
                        }
                    })
                    .build();
            stores.put(voter, store);
            store.start();
        }
        PeerLeaseStore requester = start("p", group(VOTERS), 1);
        time.advance(MAX_GRANT.multipliedBy(2));
        acquire(requester, "p", 1, MAX_GRANT);
        time.advance(Duration.ofMillis(300));
        assertThat(requester.refusals().get("a"))
                .contains("a refuses: it cannot store its token ceiling: no space left")
                .contains("data directory");
        diskWorks[0] = true;
        // The request must be granted right after the disk write, without also waiting for the retry interval.
        requester.release(SEAT, ticket("p", 1), answer -> {});
        acquire(requester, "p", 1, MAX_GRANT);
        assertThat(acquireResponses.get(acquireResponses.size() - 1)).isInstanceOf(AcquireAnswer.Granted.class);
    }

    private PeerLeaseStore start(String node, PeerGroup group, long incarnation) {
        PeerLeaseStore store = builder(node, group, incarnation).build();
        stores.put(node, store);
        store.start();
        return store;
    }

    private PeerLeaseStoreBuilder builder(String node, PeerGroup group, long incarnation) {
        return new PeerLeaseStoreBuilder(new ProcessId(node, incarnation), group, time, time, this::deliver);
    }

    private void deliver(Envelope envelope) {
        PeerLeaseStore recipient = stores.get(envelope.to());
        if (recipient != null) {
            recipient.receive(envelope);
        }
    }

    private void acquire(PeerLeaseStore store, String node, long incarnation, Duration lease) {
        store.acquire(request(node, incarnation, lease), acquireResponses::add);
    }

    private LeaseRequest request(String node, long incarnation, Duration lease) {
        Ticket ticket = ticket(node, incarnation);
        return new LeaseRequest(SEAT, ticket, lease, new Holder(ticket.owner(), "test"), time.now());
    }

    private static Ticket ticket(String node, long incarnation) {
        return new Ticket(1_000_000, new ProcessId(node, incarnation));
    }

    private static PeerGroup group(List<String> voters) {
        return new PeerGroup(voters, MAX_GRANT, Duration.ofSeconds(1), true);
    }
}
