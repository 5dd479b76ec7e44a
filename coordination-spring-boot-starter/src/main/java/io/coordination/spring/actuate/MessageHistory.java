package io.coordination.spring.actuate;

import io.coordination.causal.DeadLetter;
import io.coordination.causal.MessageObserver;
import io.coordination.spring.actuate.MessagesReport.DeadLetterRow;
import io.coordination.spring.actuate.MessagesReport.SkippedRow;
import io.coordination.time.TimeSource;
import java.time.Instant;
import java.util.List;

/**
 * Keeps the most recent dead letters, and the most recent messages that subscribers of this instance have missed. It
 * stores no payloads, and only a short description of each failure. Thread-safe and non-blocking.
 */
public final class MessageHistory implements MessageObserver {

    private static final int DEFAULT_CAPACITY = 100;

    private final TimeSource time;
    private final RingBuffer<DeadLetterRow> deadLetters;
    private final RingBuffer<SkippedRow> skipped;

    /** Creates a history that keeps {@value #DEFAULT_CAPACITY} entries of each kind. */
    public MessageHistory(TimeSource time) {
        this(time, DEFAULT_CAPACITY);
    }

    public MessageHistory(TimeSource time, int capacity) {
        this.time = time;
        this.deadLetters = new RingBuffer<>(capacity);
        this.skipped = new RingBuffer<>(capacity);
    }

    @Override
    public void deadLetter(DeadLetter letter) {
        deadLetters.add(DeadLetterRow.of(letter, now()));
    }

    @Override
    public void skipped(MessagesSkipped messages) {
        skipped.add(SkippedRow.of(messages, now()));
    }

    /** {@return the dead letters, newest first} */
    public List<DeadLetterRow> deadLetters() {
        return deadLetters.newestFirst();
    }

    /** {@return the messages that subscribers have missed, newest first} */
    public List<SkippedRow> skipped() {
        return skipped.newestFirst();
    }

    private Instant now() {
        return time.now().instant();
    }
}
