package io.coordination.jdbc.internal.transaction;

import io.coordination.lock.Lease;
import java.util.List;

/**
 * The database side of fenced locks. A new holder must fence off its predecessors before its first read. Then an old
 * holder either commits before that read, or not at all.
 *
 * <p>Thread-safe. Calls block. A call that gets a transaction must run on its thread, and throws Spring's exceptions.
 */
public interface FenceStore extends AutoCloseable {

    /** The protection that {@link #lock} gives a transaction. */
    enum Protection {
        /** The transaction is fenced, and sees everything that earlier holders have committed. */
        CURRENT,
        /** The transaction is fenced, but may have a snapshot, and nothing tells whether that is too old. */
        SNAPSHOT_UNKNOWN,
        /** The transaction writes to a database that cannot be fenced. */
        UNSUPPORTED,
        /** The transaction does not write to a database. */
        NO_DATABASE
    }

    /**
     * Commits the tokens of the leases on another connection, before a transaction begins. This is an optimization, so
     * any lease may be left out. Returns the leases whose tokens were stored.
     */
    List<Lease> raise(List<Lease> leases);

    /**
     * Makes the commit of a transaction that has just begun depend on the {@linkplain #raise raised} tokens still being
     * stored. Returns false if the transaction must {@link #lock} instead.
     */
    boolean checkAtCommit(ThreadTransaction transaction, List<Lease> raised);

    /**
     * Makes later holders wait until the transaction has ended, after waiting for that of an earlier holder.
     *
     * @throws io.coordination.lock.StaleTokenException if a later holder has been there
     * @throws org.springframework.dao.ConcurrencyFailureException if another holder has committed since the
     *     transaction's snapshot was taken
     */
    Protection lock(ThreadTransaction transaction, List<Lease> leases);

    /**
     * Reads the database's type and the format of its table, unless the database does not respond.
     *
     * @return false if locks cannot be fenced in the application's database
     * @throws IllegalStateException if the table is missing
     */
    boolean prepare();

    /** Deletes the rows of locks that have not been used for a day. */
    void sweep();

    @Override
    void close();
}
