package io.coordination.causal;

import io.coordination.channel.WireFuzz;
import io.coordination.channel.WireLines;
import org.junit.jupiter.api.Test;

class SyncWireFuzzTests {

    private final WireFuzz fuzz =
            new WireFuzz(body -> SyncWriter.write(SyncSamples.BOX_A, SyncReader.read(SyncSamples.BOX_A, body)));

    @Test
    void corruptedMessagesAreReadOrRejected() {
        fuzz.fuzzWithMutations(SyncSamples.all().values().stream()
                .map(message -> SyncWriter.write(SyncSamples.BOX_A, message))
                .toList());
    }

    @Test
    void hostileInputsAreRejectedCheaplyWithAReason() {
        fuzz.assertHostileInputsRejected(WireLines.of(SyncWireFuzzTests.class, "wire-nasty.txt"));
    }
}
