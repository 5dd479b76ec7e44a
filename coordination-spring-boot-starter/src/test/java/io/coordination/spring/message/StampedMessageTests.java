package io.coordination.spring.message;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.coordination.causal.Reception;
import io.coordination.causal.StampedMessage;
import io.coordination.causal.VectorClockManager;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class StampedMessageTests {

    record Letter(StampedMessage<String> message) {}

    @Test
    void messagesKeepTheirOrderThroughBothJacksons() throws Exception {
        VectorClockManager<String> sender = new VectorClockManager<>("a", List.of("b"));
        VectorClockManager<String> receiver = new VectorClockManager<>("b", List.of("a"));
        ObjectMapper jackson2 = new ObjectMapper();
        String first = jackson2.writeValueAsString(new Letter(sender.createMessage("reserved")));
        String second = JsonMapper.shared().writeValueAsString(new Letter(sender.createMessage("paid")));

        assertThat(second).contains("\"clock\":{\"a\":2}");
        assertThat(receiver.processMessage(
                        jackson2.readValue(second, Letter.class).message()))
                .isInstanceOf(Reception.Buffered.class);
        assertThat(receiver.processMessage(
                        JsonMapper.shared().readValue(first, Letter.class).message()))
                .isEqualTo(new Reception.Deliverable<>(List.of("reserved", "paid")));
    }
}
