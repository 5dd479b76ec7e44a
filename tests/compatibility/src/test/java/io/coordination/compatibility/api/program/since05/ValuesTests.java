package io.coordination.compatibility.api.program.since05;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.StampedMessage;
import io.coordination.causal.VectorClock;
import io.coordination.causal.VectorClockManager;
import io.coordination.spring.actuate.JournalReport.StuckRow;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Uses the types that need no application. */
class ValuesTests {

    @Test
    void stampedMessageSurvivesItsTransport() {
        VectorClockManager<String> front = new VectorClockManager<>("front", List.of("front", "back"));
        VectorClockManager<String> back = new VectorClockManager<>("back", List.of("front", "back"));
        JsonMapper json = JsonMapper.shared();

        StampedMessage<String> sent = front.createMessage("car 7 has arrived");
        String clock = json.writeValueAsString(sent.clock());
        back.processMessage(
                new StampedMessage<>(sent.sender(), json.readValue(clock, VectorClock.class), sent.payload()));

        assertThat(clock).isEqualTo("{\"front\":1}");
        assertThat(back.clock()).isEqualTo(sent.clock());
    }

    @Test
    void stuckOperationShowsItsArguments() {
        StuckRow row = new StuckRow(
                "1", "charge", "order-7", List.of("charge"), "front", Instant.EPOCH, 3, null, "Offline", false, "[7]");

        assertThat(row.arguments()).isEqualTo("[7]");
    }
}
