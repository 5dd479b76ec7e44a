package io.coordination.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.coordination.ProcessId;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessageObserver.MessagesSkipped;
import io.coordination.channel.Body;
import io.coordination.spring.internal.monitoring.ReportText;
import io.coordination.time.Moment;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class MessageHistoryTests {

    private static final ProcessId SENDER = new ProcessId("box-b", 17);

    @Test
    void keepsMostRecentEntriesNewestFirst() {
        MessageHistory history = new MessageHistory(() -> new Moment(0, 1_000_001), 2);
        for (int number = 1; number <= 5; number++) {
            history.deadLetter(letter(number, "x"));
            history.skipped(new MessagesSkipped(SENDER, number, number, true));
        }

        assertThat(history.deadLetters())
                .extracting(MessagesReport.DeadLetterRow::message)
                .containsExactly("box-b/17#5", "box-b/17#4");
        assertThat(history.deadLetters().get(0).at()).isEqualTo(Instant.parse("1970-01-01T00:00:01.000001Z"));
        assertThat(history.skipped())
                .extracting(MessagesReport.SkippedRow::first)
                .containsExactly(5L, 4L);
    }

    @Test
    void failureTextIsTruncated() {
        MessageHistory history = new MessageHistory(() -> new Moment(0, 0));

        history.deadLetter(letter(1, "x".repeat(10_000)));

        assertThat(history.deadLetters().get(0).failure()).hasSize(ReportText.MAX_LENGTH);
    }

    @Test
    void zeroCapacityIsRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> new MessageHistory(() -> new Moment(0, 0), 0));
    }

    private static DeadLetter letter(long number, String failure) {
        return new DeadLetter(
                "board",
                "seats",
                new MessageId(SENDER, number),
                Body.of(new byte[0]),
                5,
                new IllegalStateException(failure));
    }
}
