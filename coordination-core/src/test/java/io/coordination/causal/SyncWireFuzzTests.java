package io.coordination.causal;

import io.coordination.channel.WireFuzzer;
import io.coordination.channel.WireSampleFiles;
import org.junit.jupiter.api.Test;

class SyncWireFuzzTests {

    private final WireFuzzer fuzzer =
            new WireFuzzer(body -> SyncWriter.write(SyncSamples.BOX_A, SyncReader.read(SyncSamples.BOX_A, body)));

    @Test
    void corruptedMessagesAreReadOrRejected() {
        fuzzer.fuzzWithMutations(SyncSamples.all().values().stream()
                .map(message -> SyncWriter.write(SyncSamples.BOX_A, message))
                .toList());
    }

    @Test
    void maliciousInputsAreRejectedWithLittleAllocation() {
        fuzzer.assertMaliciousInputsRejected(WireSampleFiles.of(SyncWireFuzzTests.class, "wire-nasty.txt"));
    }
}
