package io.coordination.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireSampleFiles;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Version 1 is the format that earlier builds wrote, so these bytes must never change. Any change requires a version 2.
 */
class PeerWireVersionTests {

    private static final Map<String, Body> VERSION_1 =
            WireSampleFiles.of(PeerWireVersionTests.class, "wire-version-1.txt");

    @Test
    void messagesAreEncodedAsVersion1() {
        Map<String, Body> written = new TreeMap<>();
        WireSamples.all().forEach((name, envelope) -> written.put(name, PeerWire.encode(envelope)));
        WireSampleFiles.assertWrittenAsReleased(written, VERSION_1);
    }

    @Test
    void destinationMatchesVersion1() {
        assertThat(PeerLeaseStoreBuilder.LEASES_DESTINATION.name()).isEqualTo("leases");
    }

    @Test
    void version1MessagesAreDecoded() throws MalformedMessageException {
        for (Map.Entry<String, Body> recorded : VERSION_1.entrySet()) {
            Envelope sample = WireSamples.named(recorded.getKey());
            assertThat(PeerWire.decode(sample.from(), sample.to(), recorded.getValue()))
                    .as(recorded.getKey())
                    .isEqualTo(sample);
        }
    }

    @Test
    void everyKindHasARecordedSample() {
        assertThat(VERSION_1.values().stream().map(body -> (int) body.bytes()[0]))
                .containsAll(
                        IntStream.rangeClosed(1, PeerWire.KINDS.size()).boxed().toList());
    }
}
