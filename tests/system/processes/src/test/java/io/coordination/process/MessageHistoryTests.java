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
    void replyAfterItsRequestIsInOrder() {
        recordRequestAndReply();
        history.add(c, Kind.RECEIVED, "a/1:1");
        history.add(c, Kind.RECEIVED, "b/1:1");
        assertThat(history.violations()).isEmpty();
    }

    @Test
    void replyBeforeItsRequestIsViolation() {
        recordRequestAndReply();
        history.add(c, Kind.RECEIVED, "b/1:1");
        history.add(c, Kind.RECEIVED, "a/1:1");
        assertThat(history.violations()).hasSize(1).first().asString().contains("c/1 has received a/1:1 after");
    }

    @Test
    void duplicateDeliveryIsViolation() {
        recordRequestAndReply();
        history.add(b, Kind.RECEIVED, "a/1:1");
        assertThat(history.violations()).hasSize(1).first().asString().contains("twice");
    }

    @Test
    void refusedMessageIsNotPublished() {
        history.add(a, Kind.PUBLISHING, "a/1:1");
        history.add(a, Kind.PUBLISHING, "a/1:2");
        history.add(a, Kind.PUBLISH_REFUSED, "a/1:2");
        assertThat(history.violations()).isEmpty();
        assertThat(history.publishedMessages()).containsExactly("a/1:1");
    }

    @Test
    void killedProcessLosesOnlyUndeliveredMessages() {
        recordRequestAndReply();
        history.add(a, Kind.PUBLISHING, "a/1:2");
        history.add(a, Kind.RECEIVED, "a/1:2");
        a.isKilled = true;

        assertThat(history.violations()).isEmpty();
        assertThat(history.publishedMessages()).containsExactlyInAnyOrder("a/1:1", "b/1:1");
    }

    @Test
    void onlyMessagesWithinTimeRangeCountAsMissed() {
        publishAt(10, 20, 30, 40);
        history.add(b, Kind.RECEIVED, "a/1:20");

        assertThat(history.findMissed(b, 15, 35)).containsExactly("a/1:30");
    }

    @Test
    void skippedMessageAfterTimeRangeCountsAsMissed() {
        publishAt(10, 20, 30, 40);
        history.add(b, Kind.RECEIVED, "a/1:10");
        history.add(b, Kind.RECEIVED, "a/1:30");

        assertThat(history.findMissed(b, 5, 15)).containsExactly("a/1:20");
    }

    private void publishAt(long... times) {
        for (long at : times) {
            history.add(a, new Line(Kind.PUBLISHING, Line.NO_SEAT, 0, at, at, at, "a/1:" + at));
        }
    }

    private void recordRequestAndReply() {
        // The lines of b are read before those of a
        history.add(b, Kind.RECEIVED, "a/1:1");
        history.add(b, Kind.PUBLISHING, "b/1:1");
        history.add(a, Kind.PUBLISHING, "a/1:1");
    }
}
