/**
 * Fencing tokens, and other numbers that only rise, in the transactions of the application.
 *
 * <p>Fencing has two steps, and holds no row between them. {@code TokenRaiser} raises the token outside the
 * application's transactions. It skips locked rows, and their callers poll, so no session waits on the server. Just
 * before each commit, {@code TokenCheck} requires that token to be still stored. The row does not prove that the
 * transaction is intact, as an earlier one may have stored the same token.
 *
 * <p>Under {@code REPEATABLE READ}, PostgreSQL cannot lock a row that is newer than the snapshot. The check then takes
 * an advisory lock, which a raise respects, and reads the token on the starter's own connection. It does the same
 * while the guard holds the row in another transaction of the lease.
 *
 * <p>Between the nodes of a cluster, a raise and a check conflict because both change the token's row. A raise shows
 * only that its own node has the earlier commits, so a read on another node must wait for them.
 */
@NullMarked
package io.coordination.jdbc.internal.fence;

import org.jspecify.annotations.NullMarked;
