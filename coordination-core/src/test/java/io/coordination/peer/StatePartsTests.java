package io.coordination.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.peer.PeerMessage.KnownLease;
import io.coordination.peer.PeerMessage.Standing;
import io.coordination.peer.PeerMessage.State;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatePartsTests {

    private static final ProcessId SENDER = new ProcessId("box-b", Long.MAX_VALUE);

    /** Takes three bytes in UTF-8, the maximum for a single Java {@code char}. */
    private static final String THREE_BYTE_CHAR = "界";

    @Test
    void partsWithLongestNamesFitIntoMessages() throws MalformedMessageException {
        List<KnownLease> leases = leases(1_000, StatePartsTests::largestLease);
        List<List<KnownLease>> parts = StateParts.split(leases, SENDER);
        assertThat(parts.stream().flatMap(List::stream)).isEqualTo(leases);
        for (List<KnownLease> part : parts) {
            State state = stateWithLargestHeader(part);
            Body body = PeerWire.encode(new Envelope(SENDER, "a", Long.MAX_VALUE, -1, state));
            assertThat(body.length()).isLessThanOrEqualTo(Body.LONGEST);
            assertThat(PeerWire.decode(SENDER, "a", body).message()).isEqualTo(state);
        }
        for (int i = 0; i + 1 < parts.size(); i++) {
            int encodedSize = encodedSize(parts.get(i));
            assertThat(encodedSize).isLessThanOrEqualTo(StateParts.MAX_BYTES);
            assertThat(encodedSize + encodedSize(parts.get(i + 1).subList(0, 1)))
                    .as("size with one more lease")
                    .isGreaterThan(StateParts.MAX_BYTES);
        }
        assertThat(parts.subList(0, parts.size() - 1))
                .as("the maximum number of parts must be able to hold all of a voter's leases")
                .allMatch(part -> part.size() >= StateParts.MIN_LEASES_PER_PART);
    }

    @Test
    void partsWithTypicalNamesAreFull() {
        List<List<KnownLease>> parts = StateParts.split(leases(1_001, StatePartsTests::typicalLease), SENDER);
        assertThat(parts).extracting(List::size).containsExactly(500, 500, 1);
        assertThat(parts.get(1).get(0)).isEqualTo(typicalLease(500));
    }

    @Test
    void noLeasesProduceOneEmptyPart() {
        assertThat(StateParts.split(List.of(), SENDER)).containsExactly(List.of());
    }

    private static int encodedSize(List<KnownLease> leases) {
        return leases.stream()
                .mapToInt(lease -> PeerWire.encodedSize(lease, SENDER))
                .sum();
    }

    private static List<KnownLease> leases(int count, IntFunction<KnownLease> leaseFactory) {
        return IntStream.range(0, count).mapToObj(leaseFactory).toList();
    }

    private static KnownLease typicalLease(int i) {
        ProcessId owner = new ProcessId("box-a", 1_783_000_000_000L);
        Moment requestTimestamp = new Moment(7_300_000_123_456L, 1_783_000_000_000_000L);
        return new KnownLease(
                Resource.of("seat", "A-" + i),
                owner,
                requestTimestamp,
                new Ticket(requestTimestamp.micros() - 40, owner),
                Duration.ofSeconds(7));
    }

    private static KnownLease largestLease(int i) {
        return new KnownLease(
                Resource.of(THREE_BYTE_CHAR, THREE_BYTE_CHAR.repeat(510) + (char) (THREE_BYTE_CHAR.charAt(0) + i)),
                new ProcessId(THREE_BYTE_CHAR.repeat(128), Long.MAX_VALUE),
                new Moment(Long.MAX_VALUE, Long.MIN_VALUE),
                new Ticket(0, new ProcessId(THREE_BYTE_CHAR.repeat(128), Long.MAX_VALUE - 1)),
                MessageWriter.MAX_DURATION);
    }

    private static State stateWithLargestHeader(List<KnownLease> leases) {
        Map<String, Long> incarnations = new TreeMap<>();
        for (int i = 0; i < PeerGroup.MAX_VOTERS; i++) {
            incarnations.put(THREE_BYTE_CHAR.repeat(127) + (char) (THREE_BYTE_CHAR.charAt(0) + i), Long.MAX_VALUE);
        }
        return new State(
                Long.MAX_VALUE,
                new Standing(incarnations, MessageWriter.MAX_BASE),
                true,
                incarnations,
                State.MAX_PARTS - 1,
                State.MAX_PARTS,
                new ArrayList<>(leases));
    }
}
