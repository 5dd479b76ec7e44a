package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireSampleFiles;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests version 1 of the synchronization wire format. Its bytes were recorded from an earlier build and must never
 * change. Any change to the format requires a version 2.
 */
class SyncWireVersionTests {

    private static final String CUT_SAMPLE_NAME = "a cut, whole";

    private static final Map<String, Body> VERSION_1 =
            WireSampleFiles.of(SyncWireVersionTests.class, "wire-version-1.txt");

    @Test
    void messagesAreWrittenAsVersion1() {
        Map<String, Body> written = new TreeMap<>();
        SyncSamples.all().forEach((name, message) -> written.put(name, SyncWriter.write(SyncSamples.BOX_A, message)));
        written.put(CUT_SAMPLE_NAME, Body.of(SyncWriter.write(SyncSamples.BOX_A, SyncSamples.CUT)));
        WireSampleFiles.assertWrittenAsReleased(written, VERSION_1);
    }

    @Test
    void messagesUseTheVersion1Destination() {
        assertThat(MessageReceiver.DESTINATION.name()).isEqualTo("messages");
        assertThat(MessageReceiver.HEADERS_SUPPORT.name()).isEqualTo("message-headers");
    }

    @Test
    void version1IsRead() throws MalformedMessageException {
        SortedMap<String, SyncMessage> samples = SyncSamples.all();
        for (Map.Entry<String, Body> recorded : VERSION_1.entrySet()) {
            if (!recorded.getKey().equals(CUT_SAMPLE_NAME)) {
                assertThat(SyncReader.read(SyncSamples.BOX_A, recorded.getValue()))
                        .as(recorded.getKey())
                        .isEqualTo(samples.get(recorded.getKey()));
            }
        }
    }

    @Test
    void everyMessageTypeHasARecordedSample() {
        assertThat(VERSION_1.values().stream().map(body -> (int) body.bytes()[0]))
                .contains(
                        SyncWriter.PUBLISHED,
                        SyncWriter.DIGEST,
                        SyncWriter.RESEND_REQUEST,
                        SyncWriter.FORGOTTEN,
                        SyncWriter.CUT_REQUEST,
                        SyncWriter.CUT_PART,
                        SyncWriter.PUBLISHED_WITH_HEADERS);
    }
}
