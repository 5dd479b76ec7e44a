package io.coordination.peer;

import io.coordination.channel.Body;
import io.coordination.channel.WireFuzzer;
import io.coordination.channel.WireSampleFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PeerWireFuzzTests {

    private static final int MESSAGE_COUNT = 512;

    private final WireFuzzer fuzzer =
            new WireFuzzer(body -> PeerWire.encode(PeerWire.decode(WireSamples.BOX_A, "box-b", body)));

    @Test
    void corruptedMessagesAreDecodedOrRejected() {
        SplittableRandom random = new SplittableRandom(WireFuzzer.seed());
        List<Body> messages = new ArrayList<>();
        WireSamples.all().values().forEach(sample -> messages.add(PeerWire.encode(sample)));
        while (messages.size() < MESSAGE_COUNT) {
            messages.add(PeerWire.encode(new RandomMessages(random.nextLong()).next()));
        }
        fuzzer.fuzzWithMutations(messages);
    }

    @Test
    void maliciousInputsAreRejectedCheaply() {
        fuzzer.assertMaliciousInputsRejected(WireSampleFiles.of(PeerWireFuzzTests.class, "wire-nasty.txt"));
    }
}
