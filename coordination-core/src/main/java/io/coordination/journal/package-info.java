/**
 * Durable operations: a journal in the database lets another instance roll back an operation whose process has died.
 *
 * <p>Applications use {@link io.coordination.journal.DurableOperations}. Three classes without I/O contain the rules:
 * {@code Attempt} for the owner of an operation, {@code StoredAttempt} for the instances that find it, and
 * {@code OwnerLease} for deciding when those instances may take the operation over.
 * {@code Journal} is the only interface to the database.
 *
 * <p>An operation costs one commit for its intent and one statement in its transaction, or two commits if it has no
 * transaction. Concurrent operations share commits. Each instance polls the journal once a second. Acquiring a lock
 * costs one more query if durable operations use its name. After a takeover, the rollback runs as a critical operation.
 * Rows without an id are deleted when their operation has ended. All others, and recovered ones, stay for the
 * retention, because their instance may still look up the outcome.
 */
@NullMarked
package io.coordination.journal;

import org.jspecify.annotations.NullMarked;
