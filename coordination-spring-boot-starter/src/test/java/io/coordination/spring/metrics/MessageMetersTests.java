package io.coordination.spring.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessageObserver.DropReason;
import io.coordination.causal.MessageObserver.MessagesSkipped;
import io.coordination.causal.MessageRefusedException.Reason;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.MessagesStatus.HeldBack;
import io.coordination.causal.MessagesStatus.MemberProgress;
import io.coordination.causal.MessagesStatus.State;
import io.coordination.causal.VectorClock;
import io.coordination.channel.Body;
import io.coordination.spring.message.FakeSynchronizer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MessageMetersTests {

    private static final ProcessId BOX_B = new ProcessId("box-b", 17);
    private static final MessageId MESSAGE_ID = new MessageId(BOX_B, 1);

    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final MessageMeters meters = new MessageMeters();

    @Test
    void publishedAndRefusedMessagesAreCountedByTopic() {
        meters.bindTo(registry);

        meters.published("seats", MESSAGE_ID, 10);
        meters.published("seats", MESSAGE_ID, 10);
        meters.published("prices", MESSAGE_ID, 10);
        meters.refused("seats", Reason.NO_ROOM);

        assertThat(counter("published", "topic", "seats")).isEqualTo(2);
        assertThat(counter("published", "topic", "prices")).isEqualTo(1);
        assertThat(counter("refused", "topic", "seats", "reason", "no_room")).isEqualTo(1);
        assertThat(counter("refused", "topic", "prices", "reason", "no_room")).isZero();
    }

    @Test
    void handlersAreTimedBySubscriberAndOutcome() {
        meters.bindTo(registry);

        meters.handled("board", MESSAGE_ID, Duration.ofMillis(20));
        meters.failed("board", MESSAGE_ID, 1, Duration.ofMillis(30), new IllegalStateException());
        meters.failed("board", MESSAGE_ID, 2, Duration.ofMillis(40), new IllegalStateException());
        meters.deadLetter(
                new DeadLetter("board", "seats", MESSAGE_ID, Body.of(new byte[0]), 2, new IllegalStateException()));

        assertThat(handledMillis("success")).isEqualTo(20);
        assertThat(handledMillis("failed")).isEqualTo(70);
        assertThat(counter("dead.letters", "subscriber", "board")).isEqualTo(1);
    }

    @Test
    void droppedRepairedAndSkippedMessagesAreCounted() {
        meters.bindTo(registry);
        for (DropReason reason : DropReason.values()) {
            assertThat(counter("dropped", "reason", MessageMeters.toTagValue(reason)))
                    .isZero();
        }

        meters.dropped(DropReason.BEYOND_WINDOW);
        meters.repaired(MESSAGE_ID);
        meters.skipped(new MessagesSkipped(BOX_B, 5, 9, true));

        assertThat(counter("dropped", "reason", "beyond_window")).isEqualTo(1);
        assertThat(counter("repaired")).isEqualTo(1);
        assertThat(counter("skipped")).isEqualTo(5);
    }

    @Test
    void namesSeenBeforeBindingStartAtZero() {
        meters.published("seats", MESSAGE_ID, 10);
        meters.handled("board", MESSAGE_ID, Duration.ofMillis(20));
        meters.dropped(DropReason.DUPLICATE);

        meters.bindTo(registry);

        assertThat(counter("published", "topic", "seats")).isZero();
        assertThat(handledMillis("success")).isZero();
    }

    @Test
    void excessTopicsShareOneTag() {
        meters.bindTo(registry);
        for (int i = 0; i < 1_010; i++) {
            meters.published("order-" + i, MESSAGE_ID, 10);
        }

        assertThat(counter("published", "topic", "(other)")).isEqualTo(10);
    }

    @Test
    void gaugesReportLocalAndRemoteProgress() {
        FakeSynchronizer synchronizer = new FakeSynchronizer();
        new MessageGauges(synchronizer, List.of("box-b", "box-c")).bindTo(registry);
        assertThat(gauge("held.back.longest")).isZero();

        ProcessId self = synchronizer.status().process();
        synchronizer.setStatus(new MessagesStatus(
                self,
                State.JOINED,
                VectorClock.of(Map.of(self.toString(), 8L, BOX_B.toString(), 1L)),
                List.of(new MemberProgress(BOX_B, true, true, 2, 3)),
                List.of(),
                List.of(new HeldBack(new MessageId(BOX_B, 3), new MessageId(BOX_B, 2), Duration.ofSeconds(4))),
                6,
                512,
                3,
                1_024));

        assertThat(gauge("held.back")).isEqualTo(6);
        assertThat(registry.get("coordination.messages.held.back.longest")
                        .timeGauge()
                        .value(TimeUnit.SECONDS))
                .isEqualTo(4);
        assertThat(gauge("buffered")).isEqualTo(512);
        assertThat(gauge("kept")).isEqualTo(1_024);
        assertThat(gauge("unhandled")).isEqualTo(3);
        assertThat(gauge("clock.size")).isEqualTo(2);
        assertThat(gauge("behind", "node", "box-b")).isEqualTo(3);
        assertThat(gauge("behind", "node", "box-c")).isNaN();
    }

    private double handledMillis(String outcome) {
        return registry.get("coordination.messages.handled")
                .tags("subscriber", "board", "outcome", outcome)
                .timer()
                .totalTime(TimeUnit.MILLISECONDS);
    }

    private double counter(String name, String... tags) {
        return registry.get("coordination.messages." + name)
                .tags(tags)
                .counter()
                .count();
    }

    private double gauge(String name, String... tags) {
        return registry.get("coordination.messages." + name).tags(tags).gauge().value();
    }
}
