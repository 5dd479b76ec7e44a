package io.coordination.compatibility.api.program.since04;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.ReceivedMessage;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.test.timer.TestTimers;
import io.coordination.timer.PendingTimer;
import io.coordination.timer.Timers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Sets, cancels and fires timers, and lets a state time out. */
@Hotel.Open
class TimersTests {

    private static final Hotel.Booking BOOKING = new Hotel.Booking("Ada", 4711);
    private final Instant due = Instant.now().plus(Duration.ofDays(7)).truncatedTo(ChronoUnit.SECONDS);

    @Autowired
    Timers timers;

    @Autowired
    TestTimers testTimers;

    @Test
    void pendingTimerIsReplacedAndCancelled() {
        timers.publishAfter("wake-up", "room-1", BOOKING, Duration.ofDays(1));
        timers.publishAt("wake-up", "room-1", BOOKING, due);

        PendingTimer timer = timers.find("wake-up", "room-1").orElseThrow();

        assertThat(timer).isEqualTo(new PendingTimer("wake-up", "room-1", due));
        assertThat(timer.dueAt()).isEqualTo(due);
        assertThat(timers.cancel(timer.topic(), timer.id())).isTrue();
        assertThat(timers.find("wake-up", "room-1")).isEmpty();
    }

    @Test
    void timersDeliverTheirHeaders(@Autowired Hotel.Reception reception) {
        timers.publishAt("wake-up", "room-2", BOOKING, due, Map.of("language", "en"));
        timers.publishAfter("wake-up", "room-3", BOOKING, Duration.ofHours(8), Map.of("language", "fr"));

        testTimers.fire("wake-up", "room-2");
        testTimers.advance(Duration.ofHours(8));

        assertThat(reception.wakeUpCalls())
                .map(message -> message.headers().get("language"))
                .containsExactly("en", "fr");
        ReceivedMessage<Hotel.Booking> call = reception.wakeUpCalls().get(0);
        assertThat(call)
                .isEqualTo(new ReceivedMessage<>(
                        "wake-up",
                        new Hotel.Booking("Ada", 0),
                        call.id(),
                        call.clock(),
                        1,
                        call.toPrevious(),
                        call.headers()));
    }

    @Test
    void stateTimesOut(@Autowired SharedStates states, @Autowired StateDefinition<String, String> room) {
        assertThat(room.hasTimeouts()).isTrue();
        assertThat(states.start(room, "17").state()).isEqualTo("reserved");

        testTimers.advance(Duration.ofHours(1));

        assertThat(states.of(room, "17").state()).isEqualTo("free");
    }
}
