package io.coordination.timer.internal;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.durable.internal.TimerTopics;
import io.coordination.work.internal.Headers;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Stores the pending timers beside the log of durable topics. Thread-safe. Methods block, and throw the exceptions of
 * the database. A change may have been committed although its method has failed.
 */
public interface TimerStore {

    long NONE = Long.MAX_VALUE;

    /** Later timers need no wake-up yet, because a heartbeat comes first. */
    long HORIZON_MICROS = 5_000_000;

    /**
     * @param first the earliest due time, or {@link #NONE}
     * @param next the earliest due time after {@code now}, or {@link #NONE}
     */
    record DueTimes(long now, long first, long next) {}

    /**
     * Checks the tables, and records for all instances that the application uses timers. Idempotent.
     *
     * @throws IllegalStateException if a table cannot be used
     */
    void markInUse();

    /** Reports with each heartbeat of the durable topics whether that record exists. Needs no statement of its own. */
    void watchMark(Consumer<Boolean> listener);

    /** Whether the table of timers exists. */
    boolean exists();

    // ---- in the caller's transaction, or committed at once if there is none

    /** Stores or replaces a timer. */
    void set(TimerName name, DueTime due, Body payload, Headers headers);

    /** Deletes a timer, and returns whether it was pending. Locks no other timer. */
    boolean cancel(TimerName name);

    List<StoredTimer> find(List<TimerName> names);

    /** Calls the listener once when the transaction has ended, with the smallest time that was passed within it. */
    void afterTransaction(long time, LongConsumer listener);

    // ---- outside the caller's transaction

    /** Reads the due times from the given one up to the horizon, without locking. */
    DueTimes readDueTimes(long from);

    /**
     * Deletes the first due timers and appends their messages to the log, in one transaction and in the order of their
     * due times. Skips the timers that open transactions have changed. Does nothing while another instance fires.
     */
    List<TimerTopics.FiredMessage> fire(ProcessId sender, long from, Predicate<String> needsBroadcast);

    /** Returns the timers that are due first. */
    List<StoredTimer> list(int maximum);

    /** Returns the timers that follow one that {@link #list} or this method has returned. */
    List<StoredTimer> listAfter(StoredTimer last, int maximum);

    long count();

    /** Returns false if the timer has fired, or was cancelled or replaced. */
    boolean makeDue(String handle);

    /** Returns false if the timer has fired, or was cancelled or replaced. */
    boolean delete(String handle);

    /** Makes all timers due earlier. For the test kit. */
    void advance(Duration duration);
}
