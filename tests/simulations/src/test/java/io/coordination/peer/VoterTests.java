package io.coordination.peer;

import static io.coordination.peer.VoterFixture.SEAT;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.ProcessId;
import io.coordination.channel.MalformedMessageException;
import io.coordination.lock.Resource;
import io.coordination.peer.PeerMessage.Grant;
import io.coordination.peer.PeerMessage.Queued;
import io.coordination.peer.PeerMessage.Refused;
import io.coordination.peer.PeerMessage.Stale;
import io.coordination.peer.PeerMessage.State;
import io.coordination.peer.PeerMessage.Wanted;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests behavior of a single voter that simulations of whole processes exercise too rarely. */
class VoterTests {

    private final VoterFixture a = new VoterFixture();

    @Test
    void deadWaiterDoesNotHideOtherWaitersFromOwner() {
        a.request("owner", SEAT, 1, 1, false);
        a.request("dead", SEAT, 0, 2, false);
        for (int i = 0; i < 3; i++) {
            a.advance(4_000);
            a.request("owner", SEAT, 1, 1, true);
        }
        assertThat(a.request("waiter", SEAT, 2, 3, false)).hasAtLeastOneElementOfType(Wanted.class);
    }

    @Test
    void freeCancelsRequestWaitingForDisk() {
        Ceiling ceiling = new Ceiling(0, 2, bound -> {});
        VoterFixture slow = new VoterFixture(ceiling);
        slow.request("done", SEAT, 1, 1, false);
        slow.request("next", SEAT, 2, 2, false);
        slow.advance(10);
        slow.release("done");
        ceiling.onRaised(slow.baseOffset() + 10);
        assertThat(slow.completeCeilingWrite())
                .singleElement()
                .isInstanceOfSatisfying(
                        Grant.class, grant -> assertThat(grant.base()).isEqualTo(slow.baseOffset() + 2));
    }

    @Test
    void ownerWithoutMajorityKeepsBaseWhileEarlierWaits() {
        a.request("owner", SEAT, 2, 1, false);
        a.request("earlier", SEAT, 1, 2, false);
        a.advance(10);
        assertThat(a.request("owner", SEAT, 2, 3, false))
                .singleElement()
                .isInstanceOfSatisfying(
                        Grant.class, grant -> assertThat(grant.base()).isEqualTo(a.baseOffset() + 1));
        a.advance(10);
        a.release("earlier");
        assertThat(a.request("owner", SEAT, 2, 3, false))
                .singleElement()
                .isInstanceOfSatisfying(
                        Grant.class, grant -> assertThat(grant.base()).isEqualTo(a.baseOffset() + 3));
    }

    @Test
    void reservationIsDroppedWhenEarlierTicketArrives() {
        a.request("owner", SEAT, 3, 5, false);
        a.request("behind", SEAT, 2, 4, false);
        a.advance(10);
        assertThat(a.release("owner"))
                .as("reserved for the waiter whose fencing token base is too low")
                .singleElement()
                .isInstanceOfSatisfying(
                        Stale.class, stale -> assertThat(stale.confirmsFree()).isTrue());
        a.request("earlier", SEAT, 1, 4, false);
        a.advance(10);
        assertThat(a.request("behind", SEAT, 2, 6, false)).hasExactlyElementsOfTypes(Queued.class);
        assertThat(a.request("earlier", SEAT, 1, 6, false)).hasAtLeastOneElementOfType(Grant.class);
    }

    @Test
    void queueLengthIsBounded() {
        a.request("owner", SEAT, 0, 1, false);
        for (int i = 1; i <= VoterRecord.MAX_QUEUE_LENGTH; i++) {
            assertThat(a.request("waiter-" + i, SEAT, i, 1 + i, false)).hasAtLeastOneElementOfType(Queued.class);
        }
        for (int i = 0; i < 3; i++) {
            List<PeerMessage> answer = a.request("late-" + i, SEAT, 2_000 + i, 2_000 + i, false);
            assertThat(answer)
                    .singleElement()
                    .isInstanceOfSatisfying(
                            Refused.class,
                            refused -> assertThat(refused.reason()).contains("full"));
            assertThat(record().waiting()).isEqualTo(VoterRecord.MAX_QUEUE_LENGTH);
        }
        a.advance(1);
        assertThat(a.request("waiter-1", SEAT, 1, 2, false))
                .as("a queued waiter keeps its place")
                .hasAtLeastOneElementOfType(Queued.class);
        a.release("waiter-2");
        assertThat(a.request("late-1", SEAT, 3_000, 3_000, false)).hasAtLeastOneElementOfType(Queued.class);
    }

    @Test
    void numberOfResourcesIsBounded() {
        Mutant.of(Voter.class, "young.size() + old.size()", "$0 + MAX_RESOURCES - 1")
                .run(() -> {
                    VoterFixture full = new VoterFixture();
                    assertThat(full.request("one", SEAT, 1, 1, false)).hasExactlyElementsOfTypes(Grant.class);
                    Resource another = Resource.named("another");
                    assertThat(full.request("one", another, 2, 2, false)).hasExactlyElementsOfTypes(Refused.class);
                    full.release("one", another, "two");
                    assertThat(full.voter.record(another)).isNull();
                    full.advance(1);
                    return assertThat(full.request("one", SEAT, 1, 1, true))
                            .as("known resources are still served")
                            .hasExactlyElementsOfTypes(Grant.class);
                });
    }

    @Test
    void stateWithLongNamesIsSplitAcrossMessages() throws MalformedMessageException {
        Set<Resource> granted = new HashSet<>();
        String owner = "界".repeat(ProcessId.LONGEST_NODE_ID);
        for (int i = 0; i < 100; i++) {
            Resource resource = Resource.of("%03d".formatted(i), "界".repeat(Resource.LONGEST - 3));
            assertThat(a.request(owner, resource, i, i + 1, false)).hasExactlyElementsOfTypes(Grant.class);
            granted.add(resource);
        }
        ProcessId self = new ProcessId("a", 1);
        Set<Resource> reported = new HashSet<>();
        List<PeerMessage> parts = a.readState("b");
        for (PeerMessage part : parts) {
            Envelope sent = new Envelope(self, "b", 1, 0, part);
            Envelope arrived = PeerWire.decode(self, "b", PeerWire.encode(sent));
            assertThat(arrived).isEqualTo(sent);
            ((State) part).leases().forEach(lease -> reported.add(lease.resource()));
        }
        assertThat(parts).hasSizeGreaterThan(1).allMatch(part -> ((State) part).parts() == parts.size());
        assertThat(parts.stream().map(part -> ((State) part).part())).doesNotHaveDuplicates();
        assertThat(reported).isEqualTo(granted);
    }

    private VoterRecord record() {
        VoterRecord record = a.voter.record(SEAT);
        assertThat(record).isNotNull();
        return record;
    }
}
