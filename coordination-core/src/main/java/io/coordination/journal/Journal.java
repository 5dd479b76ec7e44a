package io.coordination.journal;

import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The port to the journal of durable operations, which all instances share. It stores rows, and has no rules beyond two unique keys: one end for each
 * step, and one step for each name and operation id.
 *
 * <p>Threads: any. Blocking: each call waits for the database, for a limited time, and ignores interrupts. Concurrent calls may share a commit.
 * Failure: a call throws a {@link RuntimeException} if it has no answer. Its write may then be committed nevertheless, even later. Duplicates: each
 * write may be repeated. Order: a call sees all writes that were confirmed before it began. Time: only the database's clock is used.
 */
public interface Journal {

    /** The transaction that a thread of the application had when this object was made. Only that thread may write in it. */
    interface Transaction {

        /** {@return whether it can write to the database of the journal} */
        boolean canWrite();

        /** Inserts an end in this transaction. Returns false if the step has one. */
        boolean end(End end);

        /**
         * Sends an end together with the commit, if this transaction allows that. The commit fails if the step has one.
         *
         * @param sent learns how the commit went, unless the transaction is rolled back before
         * @return false if {@link #end} must be used instead
         */
        default boolean endWithCommit(End end, Consumer<Commit> sent) {
            return false;
        }

        /** The answers to an end with a commit. */
        enum Commit {
            CONFIRMED,
            REFUSED,
            /** Both may still arrive. */
            UNANSWERED
        }

        /** Runs a check before the commit. If that throws, the transaction is rolled back. */
        void beforeCommit(Runnable check);

        boolean isOver();

        /** {@return whether the work so far is known to be committed} False does not mean that it is not. */
        boolean isCommitted();

        /** {@return whether the work so far was lost with a savepoint} */
        boolean isRolledBackToSavepoint();
    }

    /**
     * The open attempts of all instances.
     *
     * @param lockNames of their locks
     * @param stuck how many have a problem, including the unknown ones
     */
    record Survey(Set<String> lockNames, long open, long stuck, long unknown) {}

    /** Extends or creates the lease of an owner. */
    void renew(String owner, Duration lease);

    /** Commits an intent with its locks. Returns the id of the step that has its operation id: its own, unless it is a duplicate and was not written. */
    String begin(Intent intent, String owner);

    /** {@return the id of the step that has an operation id; null if it is free} */
    @Nullable
    String stepWithId(String name, String operationId);

    /** Commits an end, unless the step has one. Returns the one that it has; null if an open transaction has inserted one. */
    @Nullable
    End end(End end);

    /** {@return whether an open transaction has inserted an end for this step} It waits briefly for that transaction. */
    boolean isEnding(String stepId);

    /** {@return the transaction of the calling thread, on any database; null if it has none} */
    @Nullable
    Transaction transaction();

    /** {@return a step with its end, as they were at one moment; null if it does not exist} */
    @Nullable
    StoredStep step(String stepId);

    /** {@return the steps of an attempt in their order, as they were at one moment} */
    List<StoredStep> steps(String attempt);

    /** Replaces the progress of a root, if its state, owner and tries are as expected. Returns whether they were. */
    boolean replace(String rootId, Progress expected, Progress next);

    /** Applies changes in one transaction. A crash of the database may lose it. */
    void write(List<Change> changes);

    /** {@return the open attempts with a step under one of these locks, the latest of each owner first} Those that have succeeded with all their steps are left out. */
    List<String> attemptsUnder(Collection<Resource> locks);

    /**
     * {@return the owners of due roots, by the ids of the roots in their order} Those of living owners are left out, except of the given one.
     *
     * @param after the last id of the previous page, or empty
     */
    Map<String, String> due(Progress.State state, String owner, String after, int maximum);

    Survey survey();

    /** {@return the ids of the open roots that have a problem, the oldest first} */
    List<String> stuck(int maximum);

    /** Deletes some closed steps whose retention is over, and leases that ended long ago. Returns whether more may be left. */
    boolean cleanUp();
}
