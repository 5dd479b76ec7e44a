package io.coordination.spring.autoconfigure;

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
    private final List<Object> heard = new ArrayList<>();
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final ApplicationEvents events = new ApplicationEvents(this::hear, tasks::add);

    @Test
    void whatSomebodyMayHaveToLookAfterIsAnEventOnAnotherThreadInItsOrder() {
        MemberLeft left = new MemberLeft(SENDER, MemberLeft.Reason.SILENT, 3, 5);
        MessagesSkipped skipped = new MessagesSkipped(SENDER, 7, 9, false);

        events.deadLetter(letter(1));
        events.left(left);
        events.skipped(skipped);
        assertThat(heard).isEmpty();

        tasks.forEach(Runnable::run);
        assertThat(heard).containsExactly(letter(1), left, skipped);
    }

    @Test
    void aListenerThatFailsDoesNotKeepLaterEventsFromOthers(CapturedOutput output) {
        events.deadLetter(letter(13));
        events.deadLetter(letter(14));

        tasks.forEach(Runnable::run);

        assertThat(heard).containsExactly(letter(14));
        assertThat(output).contains("A listener failed", "box-b/17#13", "unlucky");
    }

    @Test
    void aFloodIsCutOffAndSaidOnce(CapturedOutput output) {
        int most = ApplicationEvents.MOST_WAITING_MESSAGES;
        for (int number = 0; number < most + 3; number++) {
            events.deadLetter(letter(100 + number));
        }
        assertThat(output.toString().split("Event listeners are too slow", -1)).hasSize(2);

        tasks.forEach(Runnable::run);
        assertThat(heard).hasSize(most);

        events.deadLetter(letter(1));
        tasks.removeLast().run();
        assertThat(heard).hasSize(most + 1);
    }

    @Test
    void aRollbackThatDidNotEndInTimeIsAnEventAlsoIfItDidNotFail() {
        events.rolledBack(rollback(false));
        assertThat(tasks).isEmpty();
        events.rolledBack(rollback(true));
        tasks.forEach(Runnable::run);
        assertThat(heard).containsExactly(new RollbackFailed(rollback(true)));
    }

    @Test
    void aRollbackThatDoesNotLeaveIsAnEventAtOnceAndNoneWhenItHasLeft() {
        events.rollbackAbandoned(rollback(true));
        assertThat(tasks).hasSize(1);
        events.rolledBack(rollback(true));
        tasks.forEach(Runnable::run);
        assertThat(heard).containsExactly(new RollbackFailed(rollback(true)));
    }

    private static RollbackReport rollback(boolean timedOut) {
        return new RollbackReport("ship#1", "ship", 1, Duration.ofSeconds(30), timedOut, null);
    }

    private void hear(Object event) {
        if (event.equals(letter(13))) {
            throw new IllegalStateException("unlucky");
        }
        heard.add(event);
    }

    private DeadLetter letter(long number) {
        return new DeadLetter("board", "seats", new MessageId(SENDER, number), Body.of(new byte[1]), 5, cause);
    }
}
