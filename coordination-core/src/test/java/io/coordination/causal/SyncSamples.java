package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.CutPart;
import io.coordination.causal.SyncMessage.CutRequest;
import io.coordination.causal.SyncMessage.Digest;
import io.coordination.causal.SyncMessage.Forgotten;
import io.coordination.causal.SyncMessage.Phase;
import io.coordination.causal.SyncMessage.Presence;
import io.coordination.causal.SyncMessage.Progress;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.causal.SyncMessage.Range;
import io.coordination.causal.SyncMessage.ResendRequest;
import io.coordination.channel.Body;
import io.coordination.work.internal.Headers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Named samples of the synchronization messages that {@link #BOX_A} sends to two other instances, including edge cases.
 */
final class SyncSamples {

    private static final long INCARNATION = 1_783_000_000_000L;

    static final ProcessId BOX_A = new ProcessId("box-a", INCARNATION);
    private static final ProcessId BOX_B = new ProcessId("box-b", INCARNATION + 100_000);
    private static final ProcessId BOX_C = new ProcessId("Kasse Süd", INCARNATION + 200_000);

    /**
     * A {@link Cut} (the position from which a joining process starts) that is transferred to or from {@link #BOX_A}.
     */
    static final Cut CUT = new Cut(
            Map.of(BOX_A, 7L, BOX_B, 300L),
            Map.of(new ProcessId("box-b", INCARNATION), 12L),
            Map.of(BOX_A, 9L, BOX_B, 301L),
            Map.of("board", utf8Bytes("[\"A-12\"]"), "sums", new byte[0]));

    private SyncSamples() {}

    static SortedMap<String, SyncMessage> all() {
        SortedMap<String, SyncMessage> samples = new TreeMap<>();
        samples.put("published, first", published(new MessageId(BOX_A, 1), List.of(), Guarantee.ACCEPTED));
        samples.put(
                "published, after others",
                published(
                        new MessageId(BOX_A, 200),
                        List.of(new MessageId(BOX_B, 300), new MessageId(BOX_C, 1)),
                        Guarantee.DELIVERED));
        samples.put(
                "published, of another",
                published(new MessageId(BOX_B, 5), List.of(new MessageId(BOX_A, 199)), Guarantee.HANDLED));
        samples.put(
                "published, edge",
                new Published(
                        new MessageId(new ProcessId("x", Long.MAX_VALUE), Long.MAX_VALUE),
                        List.of(),
                        "t",
                        Body.of(new byte[0]),
                        Guarantee.ACCEPTED));
        samples.put(
                "published, with headers",
                published(new MessageId(BOX_A, 2), List.of(), Guarantee.ACCEPTED)
                        .withHeaders(Headers.of(Map.of("coordination-type", "Sold", "tenant", "Süd", "x", ""))));
        samples.put("digest, begins", new Digest(BOX_B.incarnation(), 1, Phase.JOINING, List.of()));
        samples.put(
                "digest, takes part",
                new Digest(
                        BOX_B.incarnation(),
                        77,
                        Phase.JOINED,
                        List.of(
                                new Progress(BOX_C, Presence.NOT_LINKED, 6, 5, 4, 3, 2),
                                new Progress(BOX_A, Presence.LINKED, 200, 200, 198, 190, 180),
                                new Progress(BOX_B, Presence.LINKED, 300, 301, 301, 301, 301),
                                Progress.terminated(new ProcessId("box-b", INCARNATION), 12))));
        samples.put("digest, has missed something", new Digest(0, 78, Phase.RESYNCING, List.of()));
        samples.put("digest, leaves", new Digest(BOX_C.incarnation(), Long.MAX_VALUE, Phase.LEAVING, List.of()));
        samples.put(
                "wanted",
                new ResendRequest(
                        BOX_B, List.of(new Range(7, 7), new Range(9, 264), new Range(1_000, Long.MAX_VALUE))));
        samples.put("forgotten", new Forgotten(BOX_A, 199));
        samples.put("cut wanted, first", new CutRequest(INCARNATION << 10, 0, Map.of()));
        samples.put("cut wanted, next part", new CutRequest(-1, 341, Map.of(BOX_A, 3L, BOX_B, 4L)));
        samples.put("cut part", new CutPart(INCARNATION << 10, 0, 1, Body.of(utf8Bytes("state"))));
        return samples;
    }

    private static Published published(MessageId id, List<MessageId> dependencies, Guarantee guarantee) {
        return new Published(id, dependencies, "seats", Body.of(utf8Bytes("{\"seat\":\"A-12\"}")), guarantee);
    }

    private static byte[] utf8Bytes(String content) {
        return content.getBytes(StandardCharsets.UTF_8);
    }
}
