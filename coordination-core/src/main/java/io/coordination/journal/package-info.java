/**
 * Durable operations: a journal in the database lets another instance undo an operation whose process has died.
 *
 * <p>Applications use {@link io.coordination.journal.DurableOperations}. Three pure classes have the rules: {@code Attempt} for the owner of an
 * operation, {@code StoredAttempt} for the instances that find it, and {@code OwnerLease} for the time at which they may take it over. The
 * {@link io.coordination.journal.Journal} is the only port to the database.
 */
@NullMarked
package io.coordination.journal;

import org.jspecify.annotations.NullMarked;
