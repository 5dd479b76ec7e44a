package io.coordination.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.VectorClock;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireFuzzer;
import io.coordination.channel.WireSampleFiles;
import io.coordination.election.ElectionMessage.Call;
import io.coordination.election.ElectionMessage.CallResponse;
import io.coordination.election.ElectionMessage.Decided;
import io.coordination.election.ElectionMessage.Declined;
import io.coordination.election.ElectionMessage.LeaderReport;
import io.coordination.election.ElectionMessage.Resigned;
import io.coordination.election.ElectionWire.Envelope;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests version 1 of the wire format against the bytes that an earlier build wrote. These bytes must never change; any
 * change requires version 2.
 */
class ElectionWireTests {

    private static final long BASE_TIME_MILLIS = 1_783_000_000_000L;
    private static final ProcessId BOX_A = new ProcessId("box-a", BASE_TIME_MILLIS);
    private static final ProcessId BOX_B = new ProcessId("Kasse Süd", BASE_TIME_MILLIS + 100_000);
    private static final long TERM = (BASE_TIME_MILLIS * 1_000) << 10;

    private static final Map<String, Body> VERSION_1 =
            WireSampleFiles.of(ElectionWireTests.class, "wire-version-1.txt");

    private static SortedMap<String, Envelope> samples() {
        SortedMap<String, ElectionMessage> messages = new TreeMap<>(Map.of(
                "call", new Call(TERM),
                "answer",
                        new CallResponse(
                                TERM, 7, VectorClock.of(Map.of("box-a/1", 300L, "box-b/2", 1L)), BASE_TIME_MILLIS, 40),
                "answer, does not want to lead",
                        new CallResponse(TERM, null, VectorClock.empty(), BASE_TIME_MILLIS, -1),
                "decided",
                        new Decided(
                                TERM,
                                List.of(
                                        new Candidate(BOX_B, 7, 301, Instant.ofEpochMilli(BASE_TIME_MILLIS), 40),
                                        new Candidate(BOX_A, -1_000, 0, Instant.EPOCH, -1)),
                                TERM),
                "declined", new Declined(TERM),
                "standing, leads", new LeaderReport(7, true, BOX_A, TERM, 0),
                "standing, knows nobody", new LeaderReport(null, false, null, 0, 0),
                "resigned", new Resigned(TERM, null),
                "resigned, hands over", new Resigned(Long.MAX_VALUE, BOX_B)));
        SortedMap<String, Envelope> envelopes = new TreeMap<>();
        messages.forEach((name, message) -> envelopes.put(name, new Envelope("expiry", message)));
        return envelopes;
    }

    @Test
    void messagesAreEncodedAsVersion1() {
        Map<String, Body> written = new TreeMap<>();
        samples().forEach((name, envelope) -> written.put(name, ElectionWire.write(envelope)));
        WireSampleFiles.assertWrittenAsReleased(written, VERSION_1);
    }

    @Test
    void destinationMatchesVersion1() {
        assertThat(GroupMember.ELECTION_DESTINATION.name()).isEqualTo("election");
    }

    @Test
    void version1MessagesAreDecoded() throws MalformedMessageException {
        for (Map.Entry<String, Body> entry : VERSION_1.entrySet()) {
            assertThat(ElectionWire.read(BOX_A, entry.getValue()))
                    .as(entry.getKey())
                    .isEqualTo(samples().get(entry.getKey()));
        }
    }

    @Test
    void mutatedMessagesAreDecodedOrRejected() {
        new WireFuzzer(body -> ElectionWire.write(ElectionWire.read(BOX_A, body)))
                .fuzzWithMutations(
                        samples().values().stream().map(ElectionWire::write).toList());
    }

    @Test
    void hostileInputsAreRejectedCheaply() {
        new WireFuzzer(body -> ElectionWire.write(ElectionWire.read(BOX_A, body)))
                .assertMaliciousInputsRejected(WireSampleFiles.of(ElectionWireTests.class, "wire-nasty.txt"));
    }
}
