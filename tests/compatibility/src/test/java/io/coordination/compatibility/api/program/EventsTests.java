package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.Subscriber;
import io.coordination.election.Leader;
import io.coordination.election.Leadership;
import io.coordination.lock.FencingToken;
import io.coordination.operation.RollbackReport;
import io.coordination.spring.event.LeaderChanged;
import io.coordination.spring.event.LeadershipGranted;
import io.coordination.spring.event.LeadershipRevoked;
import io.coordination.spring.event.OperationsStalled;
import io.coordination.spring.event.RollbackFailed;
import io.coordination.spring.event.StateChanged;
import io.coordination.spring.message.JsonPayloadCodec;
import io.coordination.spring.message.PlainPayloadCodec;
import io.coordination.spring.method.SubscriberRegistry;
import io.coordination.state.TransitionRecord;
import io.coordination.state.TransitionStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/** Tests the API that an application's event listeners use. */
class EventsTests {

    static class RecordingListeners {

        private final List<String> log = new ArrayList<>();

        @EventListener
        void on(LeaderChanged event) {
            log.add(event.group() + " is led by " + event.leader().process());
        }

        @EventListener
        void on(LeadershipGranted event) {
            log.add("leads " + event.leadership());
        }

        @EventListener
        void on(LeadershipRevoked event) {
            log.add("no longer leads " + event.leadership());
        }

        @EventListener
        void on(OperationsStalled event) {
            log.add("stalled for " + event.since() + event.running());
        }

        @EventListener
        void on(RollbackFailed event) {
            log.add("rollback failed for " + event.rollback().id());
        }

        @EventListener
        void on(StateChanged event) {
            log.add(event.name() + " " + event.definition() + " "
                    + event.transition().to());
        }
    }

    @Test
    void listenersReceiveEvents() {
        Leadership nullLeadership = null;
        try (GenericApplicationContext application = new AnnotationConfigApplicationContext(RecordingListeners.class)) {
            application.publishEvent(
                    new LeaderChanged("expiry", new Leader(new ProcessId("box-a", 1), new FencingToken(1))));
            application.publishEvent(new LeadershipGranted(nullLeadership));
            application.publishEvent(new LeadershipRevoked(nullLeadership));
            application.publishEvent(new OperationsStalled(Duration.ofSeconds(1), List.of()));
            application.publishEvent(
                    new RollbackFailed(new RollbackReport("17", "refund", 3, Duration.ZERO, false, null)));
            application.publishEvent(new StateChanged(
                    "order 17",
                    "order",
                    new TransitionRecord<>(
                            1, TransitionStatus.COMMITTED, "a", "b", null, 1, Instant.EPOCH, Duration.ZERO, null)));
            assertThat(application.getBean(RecordingListeners.class).log)
                    .containsExactly(
                            "expiry is led by box-a/1",
                            "leads null",
                            "no longer leads null",
                            "stalled for PT1S[]",
                            "rollback failed for 17",
                            "order 17 order b");
        }
    }

    record Seat(int row) {}

    @Test
    void payloadsAreJsonOrPlainText() throws Exception {
        JsonPayloadCodec json = new JsonPayloadCodec(JsonMapper.builder().build());
        assertThat(json.read(json.write(new Seat(7)), Seat.class)).isEqualTo(new Seat(7));
        PlainPayloadCodec plain = new PlainPayloadCodec();
        assertThat(plain.read(plain.write("seven"), String.class)).isEqualTo("seven");
    }

    @Test
    void subscribersCanBeCollected() {
        List<Subscriber<?>> subscribers = new ArrayList<>();
        SubscriberRegistry registry = subscribers::add;
        registry.add(Subscriber.of("seats", String.class, message -> {}));
        assertThat(subscribers).hasSize(1);
    }
}
