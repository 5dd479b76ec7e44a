package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Verifies version 1 of the wake-up format, as sent by released versions. */
class SharedWakeUpsTests {

    private static final Resource SEAT = Resource.of("seat", "A-12");

    @Test
    void wakeUpsAreWrittenAsVersion1() {
        List<String> sent = new ArrayList<>();
        SharedWakeUps wakeUps = new SharedWakeUps(new ProcessId("box-a", 17), sent::add);
        wakeUps.free(SEAT);
        wakeUps.wanted(SEAT, "box-b/18");

        assertThat(sent).containsExactly("\nseat\nA-12", "box-b/18\nseat\nA-12");
        assertThat(SharedWakeUps.DESTINATION.name()).isEqualTo("wake-ups");
    }
}
