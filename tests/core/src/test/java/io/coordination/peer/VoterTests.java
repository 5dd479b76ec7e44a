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

    private final VoterFixture fixture = new VoterFixture();

    @Test
    void deadWaiterDoesNotHideOtherWaitersFromOwner() {
        fixture.request("owner", SEAT, 1, 1, false);
        fixture.request("dead", SEAT, 0, 2, false);
        for (int i = 0; i < 3; i++) {
            fixture.advance(4_000);
            fixture.request("owner", SEAT, 1, 1, true);
        }
        assertThat(fixture.request("waiter", SEAT, 2, 3, false)).hasAtLeastOneElementOfType(Wanted.class);
    }

    @Test
    void releaseCancelsRequestWaitingForDisk() {
        Ceiling ceiling = new Ceiling(0, 2, bound -> {});
        VoterFixture slowDiskFixture = new VoterFixture(ceiling);
        slowDiskFixture.request("done", SEAT, 1, 1, false);
        slowDiskFixture.request("next", SEAT, 2, 2, false);
        slowDiskFixture.advance(10);
        slowDiskFixture.release("done");
        ceiling.onRaised(slowDiskFixture.tokenBaseOffset() + 10);
        assertThat(slowDiskFixture.completeCeilingWrite())
                .singleElement()
                .isInstanceOfSatisfying(
                        Grant.class,
                        grant -> assertThat(grant.base()).isEqualTo(slowDiskFixture.tokenBaseOffset() + 2));
    }

    @Test
    void ownerKeepsTokenBaseWhileEarlierTicketWaits() {
        fixture.request("owner", SEAT, 2, 1, false);
        fixture.request("earlier", SEAT, 1, 2, false);
        fixture.advance(10);
        assertThat(fixture.request("owner", SEAT, 2, 3, false))
                .singleElement()
                .isInstanceOfSatisfying(
                        Grant.class, grant -> assertThat(grant.base()).isEqualTo(fixture.tokenBaseOffset() + 1));
        fixture.advance(10);
        fixture.release("earlier");
        assertThat(fixture.request("owner", SEAT, 2, 3, false))
                .singleElement()
                .isInstanceOfSatisfying(
                        Grant.class, grant -> assertThat(grant.base()).isEqualTo(fixture.tokenBaseOffset() + 3));
    }

    @Test
    void reservationIsDroppedWhenEarlierTicketArrives() {
        fixture.request("owner", SEAT, 3, 5, false);
        fixture.request("behind", SEAT, 2, 4, false);
        fixture.advance(10);
        assertThat(fixture.release("owner"))
                .as("reserved for the waiter whose fencing token base is too low")
                .singleElement()
                .isInstanceOfSatisfying(
                        Stale.class, stale -> assertThat(stale.confirmsFree()).isTrue());
        fixture.request("earlier", SEAT, 1, 4, false);
        fixture.advance(10);
        assertThat(fixture.request("behind", SEAT, 2, 6, false)).hasExactlyElementsOfTypes(Queued.class);
        assertThat(fixture.request("earlier", SEAT, 1, 6, false)).hasAtLeastOneElementOfType(Grant.class);
    }

    @Test
    void queueLengthIsBounded() {
        fixture.request("owner", SEAT, 0, 1, false);
        for (int i = 1; i <= VoterRecord.MAX_QUEUE_LENGTH; i++) {
            assertThat(fixture.request("waiter-" + i, SEAT, i, 1 + i, false)).hasAtLeastOneElementOfType(Queued.class);
        }
        for (int i = 0; i < 3; i++) {
            List<PeerMessage> responses = fixture.request("late-" + i, SEAT, 2_000 + i, 2_000 + i, false);
            assertThat(responses)
                    .singleElement()
                    .isInstanceOfSatisfying(
                            Refused.class,
                            refused -> assertThat(refused.reason()).contains("full"));
            assertThat(seatRecord().queue).hasSize(VoterRecord.MAX_QUEUE_LENGTH);
        }
        fixture.advance(1);
        assertThat(fixture.request("waiter-1", SEAT, 1, 2, false))
                .as("a queued waiter keeps its place")
                .hasAtLeastOneElementOfType(Queued.class);
        fixture.release("waiter-2");
        assertThat(fixture.request("late-1", SEAT, 3_000, 3_000, false)).hasAtLeastOneElementOfType(Queued.class);
    }

    @Test
    void numberOfResourcesIsBounded() {
        Mutant.of(Voter.class, "youngRecords.size() + oldRecords.size()", "$0 + MAX_RESOURCES - 1")
                .run(() -> {
                    VoterFixture fullFixture = new VoterFixture();
                    assertThat(fullFixture.request("one", SEAT, 1, 1, false)).hasExactlyElementsOfTypes(Grant.class);
                    Resource another = Resource.named("another");
                    assertThat(fullFixture.request("one", another, 2, 2, false))
                            .hasExactlyElementsOfTypes(Refused.class);
                    fullFixture.release("one", another, "two");
                    assertThat(fullFixture.voter.record(another)).isNull();
                    fullFixture.advance(1);
                    return assertThat(fullFixture.request("one", SEAT, 1, 1, true))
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
            assertThat(fixture.request(owner, resource, i, i + 1, false)).hasExactlyElementsOfTypes(Grant.class);
            granted.add(resource);
        }
        ProcessId self = new ProcessId("a", 1);
        Set<Resource> reported = new HashSet<>();
        List<PeerMessage> parts = fixture.readState("b");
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

    private VoterRecord seatRecord() {
        VoterRecord record = fixture.voter.record(SEAT);
        assertThat(record).isNotNull();
        return record;
    }
}
