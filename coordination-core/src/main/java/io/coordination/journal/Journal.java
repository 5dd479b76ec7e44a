package io.coordination.journal;

import io.coordination.Internal;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The storage interface for the journal of durable operations, which all instances share. It stores rows and enforces
 * only two unique keys: one {@link End} record per step, and one step per name and operation id.
 *
 * <p>Implementations are thread-safe. Each call blocks on the database for a limited time and ignores interrupts.
 * Concurrent calls may share a commit. A call that gets no response throws a {@link RuntimeException}, but its write
 * may still be committed, even later. Every write is safe to repeat. A call sees all writes that were confirmed before
 * it began. Only the database clock is used.
 *
 * @hidden
 */
@Internal
public interface Journal {

    /**
     * The transaction that was active on an application thread when this object was created. Only that thread may write
     * to it.
     *
     * @hidden
     */
    interface Transaction {

        /** {@return whether this transaction can write to the journal's database} */
        boolean canWrite();

        /** Inserts an end record in this transaction. Returns false if the step already has one. */
        boolean end(End end);

        /**
         * Sends an end record together with the commit, if this transaction supports that. The commit fails if the step
         * already has an end record.
         *
         * @param onCommitResult receives the result of the commit, unless the transaction is rolled back first
         * @return false if {@link #end} must be used instead
         */
        default boolean endWithCommit(End end, Consumer<Commit> onCommitResult) {
            return false;
        }

        /**
         * The possible results of sending an end record together with a commit.
         *
         * @hidden
         */
        enum Commit {
            CONFIRMED,
            REFUSED,
            /** No response was received, so the end record and the commit may still take effect. */
            UNANSWERED
        }

        /**
         * Registers a check to run before the commit. If the check throws an exception, the transaction is rolled back.
         */
        void beforeCommit(Runnable check);

        boolean isCompleting();

        /**
         * {@return whether the work so far is known to be committed} A result of false does not prove that it was not
         * committed.
         */
        boolean isCommitted();

        /** {@return whether the work so far was rolled back to a savepoint} */
        boolean isRolledBackToSavepoint();

        /** {@return whether the transaction cannot end while the calling thread waits} Any thread may call this. */
        default boolean isOpenOnCallingThread() {
            return false;
        }

        /** {@return whether the calling thread's work is still part of this transaction, and not of an inner one} */
        default boolean isCurrent() {
            return false;
        }
    }

    /**
     * Statistics about the open attempts of all instances.
     *
     * @param lockNames the names of their locks
     * @param stuck the number of attempts with a problem, including the attempts that an instance could not read
     * @hidden
     */
    record Statistics(Set<String> lockNames, long open, long stuck, long unknown) {}

    /** Extends or creates the lease of an owner. */
    void renew(String owner, Duration lease);

    /**
     * Commits an intent with its locks. Returns the id of the step that owns the operation id. This is the intent's own
     * id, unless the intent is a duplicate and was not written.
     */
    String begin(Intent intent, String owner);

    /** {@return the id of the step that owns the operation id, or null if the operation id is unused} */
    @Nullable
    String findStepId(String name, String operationId);

    /**
     * Commits an end record unless the step already has one. Returns the step's effective end record, or null if an
     * open transaction has inserted one.
     */
    @Nullable
    End end(End end);

    /**
     * {@return whether an open transaction has inserted an end record for this step} Waits briefly for that
     * transaction.
     */
    boolean isEnding(String stepId);

    /** {@return the calling thread's transaction on any database, or null if there is none} */
    @Nullable
    Transaction transaction();

    /**
     * Writes the pending changes of the calling thread's transaction if the result contains entities, whose versions
     * and timestamps change at that moment.
     */
    default void flushEntitiesIn(@Nullable Object result) {}

    /** {@return a consistent snapshot of a step and its end record, or null if the step does not exist} */
    @Nullable
    StoredStep step(String stepId);

    /** {@return a consistent snapshot of the steps of an attempt, in order} */
    List<StoredStep> steps(String attempt);

    /**
     * Replaces the progress of a root step if its state, owner and try count are as expected. Returns whether it was
     * replaced.
     */
    boolean replace(String rootId, Progress expected, Progress next);

    /** Applies the changes in one transaction. Unless a step is undone, it may be lost if the database crashes. */
    void write(List<Change> changes);

    /**
     * {@return the ids of the open attempts with a step that holds any of these locks, each owner's latest attempt
     * first} Attempts that succeeded with all their steps are omitted.
     */
    List<String> attemptsHoldingLocks(Collection<Resource> locks);

    /**
     * {@return the owners of the root steps that are due for recovery, keyed and ordered by root step id} Root steps of
     * live owners other than the given owner are omitted.
     *
     * @param after the last id of the previous page, or empty
     */
    Map<String, String> due(Progress.State state, String owner, String after, int maxResults);

    Statistics survey();

    /** {@return the ids of the open root steps that have a problem, oldest first} */
    List<String> stuck(int maxResults);

    /**
     * Deletes a batch of closed steps whose retention period has expired, leases that expired long ago, and, over
     * several calls, end records whose steps are gone. Returns whether more may remain.
     */
    boolean cleanUp();
}
