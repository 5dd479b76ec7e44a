package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.process.Line.Kind;
import org.junit.jupiter.api.Test;

class MessageHistoryTests {

    private final MessageHistory history = new MessageHistory();
    private final Run a = new Run("a", 1);
    private final Run b = new Run("b", 1);
    private final Run c = new Run("c", 1);

    @Test
    void replyAfterItsQuestionIsInOrder() {
        recordQuestionAndReply();
        history.add(c, Kind.HEARD, "a/1:1");
        history.add(c, Kind.HEARD, "b/1:1");
        assertThat(history.violations()).isEmpty();
    }

    @Test
    void replyBeforeItsQuestionIsViolation() {
        recordQuestionAndReply();
        history.add(c, Kind.HEARD, "b/1:1");
        history.add(c, Kind.HEARD, "a/1:1");
        assertThat(history.violations()).hasSize(1).first().asString().contains("c/1 has received a/1:1 after");
    }

    @Test
    void duplicateDeliveryIsViolation() {
        recordQuestionAndReply();
        history.add(b, Kind.HEARD, "a/1:1");
        assertThat(history.violations()).hasSize(1).first().asString().contains("twice");
    }

    @Test
    void refusedMessageIsNotPublished() {
        history.add(a, Kind.SAID, "a/1:1");
        history.add(a, Kind.SAID, "a/1:2");
        history.add(a, Kind.UNSAID, "a/1:2");
        assertThat(history.violations()).isEmpty();
        assertThat(history.published()).containsExactly("a/1:1");
    }

    @Test
    void killedProcessLosesOnlyUndeliveredMessages() {
        recordQuestionAndReply();
        history.add(a, Kind.SAID, "a/1:2");
        history.add(a, Kind.HEARD, "a/1:2");
        a.isKilled = true;

        assertThat(history.violations()).isEmpty();
        assertThat(history.published()).containsExactlyInAnyOrder("a/1:1", "b/1:1");
    }

    @Test
    void onlyMessagesWithinTimeRangeAreMissed() {
        publishAt(10, 20, 30, 40);
        history.add(b, Kind.HEARD, "a/1:20");

        assertThat(history.missed(b, 15, 35)).containsExactly("a/1:30");
    }

    @Test
    void gapAfterTimeRangeIsMissedToo() {
        publishAt(10, 20, 30, 40);
        history.add(b, Kind.HEARD, "a/1:10");
        history.add(b, Kind.HEARD, "a/1:30");

        assertThat(history.missed(b, 5, 15)).containsExactly("a/1:20");
    }

    private void publishAt(long... times) {
        for (long at : times) {
            history.add(a, new Line(Kind.SAID, Line.NO_SEAT, 0, at, at, at, "a/1:" + at));
        }
    }

    private void recordQuestionAndReply() {
        // The lines of b are read before those of a
        history.add(b, Kind.HEARD, "a/1:1");
        history.add(b, Kind.SAID, "b/1:1");
        history.add(a, Kind.SAID, "a/1:1");
    }
}
