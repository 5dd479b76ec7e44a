package io.coordination.spring.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessageObserver.MemberLeft;
import io.coordination.causal.MessageObserver.MessagesSkipped;
import io.coordination.channel.Body;
import io.coordination.operation.RollbackReport;
import io.coordination.spring.event.RollbackFailed;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class ApplicationEventsTests {

    private static final ProcessId SENDER = new ProcessId("box-b", 17);

    private final Exception cause = new IllegalArgumentException("no such seat");
    private final List<Object> received = new ArrayList<>();
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final ApplicationEvents events = new ApplicationEvents(this::receive, tasks::add);

    @Test
    void eventsArePublishedAsynchronouslyInOrder() {
        MemberLeft left = new MemberLeft(SENDER, MemberLeft.Reason.SILENT, 3, 5);
        MessagesSkipped skipped = new MessagesSkipped(SENDER, 7, 9, false);

        events.deadLetter(deadLetter(1));
        events.left(left);
        events.skipped(skipped);
        assertThat(received).isEmpty();

        tasks.forEach(Runnable::run);
        assertThat(received).containsExactly(deadLetter(1), left, skipped);
    }

    @Test
    void failingListenerDoesNotBlockLaterEvents(CapturedOutput output) {
        events.deadLetter(deadLetter(13));
        events.deadLetter(deadLetter(14));

        tasks.forEach(Runnable::run);

        assertThat(received).containsExactly(deadLetter(14));
        assertThat(output).contains("A listener failed", "box-b/17#13", "unlucky");
    }

    @Test
    void excessEventsAreDroppedWithOneLogMessage(CapturedOutput output) {
        int maxPending = ApplicationEvents.MAX_PENDING_MESSAGES;
        for (int number = 0; number < maxPending + 3; number++) {
            events.deadLetter(deadLetter(100 + number));
        }
        assertThat(output.toString().split("Event listeners are too slow", -1)).hasSize(2);

        tasks.forEach(Runnable::run);
        assertThat(received).hasSize(maxPending);

        events.deadLetter(deadLetter(1));
        tasks.removeLast().run();
        assertThat(received).hasSize(maxPending + 1);
    }

    @Test
    void timedOutRollbackIsPublishedEvenWithoutFailure() {
        events.rolledBack(rollbackReport(false));
        assertThat(tasks).isEmpty();
        events.rolledBack(rollbackReport(true));
        tasks.forEach(Runnable::run);
        assertThat(received).containsExactly(new RollbackFailed(rollbackReport(true)));
    }

    @Test
    void abandonedRollbackIsPublishedImmediatelyAndOnce() {
        events.rollbackAbandoned(rollbackReport(true));
        assertThat(tasks).hasSize(1);
        events.rolledBack(rollbackReport(true));
        tasks.forEach(Runnable::run);
        assertThat(received).containsExactly(new RollbackFailed(rollbackReport(true)));
    }

    private static RollbackReport rollbackReport(boolean timedOut) {
        return new RollbackReport("ship#1", "ship", 1, Duration.ofSeconds(30), timedOut, null, null, false, null);
    }

    private void receive(Object event) {
        if (event.equals(deadLetter(13))) {
            throw new IllegalStateException("unlucky");
        }
        received.add(event);
    }

    private DeadLetter deadLetter(long number) {
        return new DeadLetter("board", "seats", new MessageId(SENDER, number), Body.of(new byte[1]), 5, cause);
    }
}
