package io.coordination.spring.actuate;

import io.coordination.causal.DeadLetter;
import io.coordination.causal.MessageObserver;
import io.coordination.spring.actuate.MessagesReport.DeadLetterRow;
import io.coordination.spring.actuate.MessagesReport.SkippedRow;
import io.coordination.time.TimeSource;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * The last dead letters, and the last messages that subscribers of this instance have missed. Keeps no payloads, and only a short text of each failure. Safe for any thread;
 * never blocks.
 */
public final class MessageHistory implements MessageObserver {

    private static final int DEFAULT_CAPACITY = 100;

    private final TimeSource time;
    private final RingBuffer<DeadLetterRow> deadLetters;
    private final RingBuffer<SkippedRow> skipped;

    /** A history of {@value #DEFAULT_CAPACITY} of each. */
    public MessageHistory(TimeSource time) {
        this(time, DEFAULT_CAPACITY);
    }

    public MessageHistory(TimeSource time, int capacity) {
        this.time = time;
        this.deadLetters = new RingBuffer<>(capacity, "dead letter");
        this.skipped = new RingBuffer<>(capacity, "gap");
    }

    @Override
    public void deadLetter(DeadLetter letter) {
        deadLetters.add(DeadLetterRow.of(letter, now()));
    }

    @Override
    public void skipped(MessagesSkipped messages) {
        skipped.add(SkippedRow.of(messages, now()));
    }

    /** {@return the latest first} */
    public List<DeadLetterRow> deadLetters() {
        return deadLetters.newestFirst();
    }

    /** {@return messages that subscribers have missed, the latest first} */
    public List<SkippedRow> skipped() {
        return skipped.newestFirst();
    }

    private Instant now() {
        return Instant.EPOCH.plus(time.now().micros(), ChronoUnit.MICROS);
    }
}
