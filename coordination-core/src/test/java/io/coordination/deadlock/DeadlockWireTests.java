package io.coordination.deadlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.deadlock.DeadlockMessage.HoldsRequest;
import io.coordination.deadlock.DeadlockMessage.HoldsResponse;
import io.coordination.lock.Deadlock.Hold;
import io.coordination.lock.Deadlock.Wait;
import io.coordination.lock.Holder;
import io.coordination.lock.Resource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeadlockWireTests {

    private static final ProcessId SENDER = new ProcessId("a", 1);
    private static final Resource A = Resource.of("a", "1");
    private static final Resource B = Resource.named("b");

    @Test
    void requestMatchesDocumentedBytes() throws Exception {
        HoldsRequest request = new HoldsRequest(7, List.of(A, B));

        assertThat(DeadlockWire.write(request)).containsExactly(body("00 07 0161 0131 0162 00"));
        assertThat(DeadlockWire.read(SENDER, DeadlockWire.write(request).get(0)))
                .isEqualTo(request);
    }

    @Test
    void responseMatchesDocumentedBytes() throws Exception {
        Body bytes = body("01 07 09 0161 0131 01 05 06 0174 01 0162 00");

        assertThat(DeadlockWire.write(response("t", List.of(B)))).containsExactly(bytes);
        assertThat(DeadlockWire.write((HoldsResponse) DeadlockWire.read(SENDER, bytes)))
                .containsExactly(bytes);
    }

    @Test
    void threadNameIsTruncatedEvenInsideSurrogatePair() throws Exception {
        Body bytes = DeadlockWire.write(response("x" + "\uD83D\uDE00".repeat(100), List.of(B)))
                .get(0);

        HoldsResponse decoded = (HoldsResponse) DeadlockWire.read(SENDER, bytes);
        assertThat(decoded.holds().get(A).get(0).holder().caller().thread())
                .hasSize(128)
                .endsWith("?");
    }

    @Test
    void largeRequestIsSplitAndTruncated() throws Exception {
        List<Resource> resources = longResources(KnownHolds.MAXIMUM_RESOURCES);
        List<Body> bodies = DeadlockWire.write(new HoldsRequest(1, resources));

        List<Resource> decoded = new ArrayList<>();
        for (Body body : bodies) {
            decoded.addAll(((HoldsRequest) DeadlockWire.read(SENDER, body)).resources());
        }
        assertThat(bodies).hasSize(DeadlockWire.MAX_BODIES);
        assertThat(decoded).isEqualTo(resources.subList(0, decoded.size()));
    }

    /** If only some of the awaited resources were reported, a wait could be mistaken for part of a deadlock. */
    @Test
    void waitTooLargeForOneBodyIsOmitted() {
        assertThat(DeadlockWire.write(response("t", longResources(1_000)))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "02 07",
                "00 07 0161",
                "00 07 00 00",
                "01 07 09 0161 00 01 05 06 00 00",
                "01 07 09 0161 00 41"
            })
    void malformedBytesAreRejected(String hex) {
        assertThatExceptionOfType(MalformedMessageException.class)
                .isThrownBy(() -> DeadlockWire.read(SENDER, body(hex)));
    }

    private static List<Resource> longResources(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> Resource.of("n".repeat(500), "" + i))
                .toList();
    }

    private static HoldsResponse response(String thread, List<Resource> wanted) {
        return new HoldsResponse(
                9, 7, Map.of(A, List.of(new Hold(A, new Wait(new Holder(SENDER, thread), 5, 3, wanted)))));
    }

    private static Body body(String hex) {
        return Body.of(HexFormat.of().parseHex(hex.replace(" ", "")));
    }
}
