package io.coordination.peer;

import io.coordination.channel.Body;
import io.coordination.channel.WireFuzz;
import io.coordination.channel.WireLines;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PeerWireFuzzTests {

    private static final int MESSAGES = 512;

    private final WireFuzz fuzz =
            new WireFuzz(body -> PeerWire.encode(PeerWire.decode(WireSamples.BOX_A, "box-b", body)));

    @Test
    void corruptedMessagesAreDecodedOrRejected() {
        SplittableRandom random = new SplittableRandom(WireFuzz.seed());
        List<Body> messages = new ArrayList<>();
        WireSamples.all().values().forEach(sample -> messages.add(PeerWire.encode(sample)));
        while (messages.size() < MESSAGES) {
            messages.add(PeerWire.encode(new RandomMessages(random.nextLong()).next()));
        }
        fuzz.fuzzWithMutations(messages);
    }

    @Test
    void maliciousInputsAreRejectedCheaply() {
        fuzz.assertHostileInputsRejected(WireLines.of(PeerWireFuzzTests.class, "wire-nasty.txt"));
    }
}
