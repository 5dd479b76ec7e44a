package io.coordination.journal;

/**
 * Numbers of durable operations. Open, stuck and unknown ones are of all instances, as of this instance's last poll. The others count in this process.
 *
 * @param isCurrent false until the database has answered a poll, and when it has answered none for 2 minutes, or for the lease if that is longer
 * @param open running, or waiting for their rollback
 * @param stuck including the unknown ones
 * @param recovered undone from the journal
 * @param storedResults calls that got the result of an earlier one
 * @param refused calls and lock acquisitions that got a {@link DurableOperationException} before their work began
 */
public record JournalStatus(
        boolean isCurrent, long open, long stuck, long unknown, long recovered, long storedResults, long refused) {}
