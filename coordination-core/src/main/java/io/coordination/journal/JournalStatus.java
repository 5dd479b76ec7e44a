package io.coordination.journal;

/**
 * Counts of durable operations. The open, stuck and unknown counts cover all instances, as of this instance's last
 * poll. The other counts cover only this process.
 *
 * @param isCurrent false until a poll has succeeded, and whenever no poll has succeeded for 2 minutes or for the lease
 *     duration, whichever is longer
 * @param open operations that are running or waiting for their rollback
 * @param stuck operations whose rollback has failed, including unknown operations
 * @param unknown operations that an instance could not read
 * @param recovered operations rolled back by recovery
 * @param storedResults calls that received the stored result of an earlier call
 * @param refused calls and lock acquisitions that failed with a {@link DurableOperationException} before their work
 *     began
 */
public record JournalStatus(
        boolean isCurrent, long open, long stuck, long unknown, long recovered, long storedResults, long refused) {}
