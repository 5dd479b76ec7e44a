/**
 * Decides whether code runs inside a transaction, and how that transaction has ended. Start reading at
 * {@link io.coordination.jdbc.internal.transaction.ThreadTransaction}. Only {@code spring-tx} is required. Not for
 * applications: any release may change it.
 *
 * <p>The rules for transactions also hold with JPA, JTA, {@code auto-commit: false}, and the drivers' options
 * {@code useAffectedRows}, {@code useBulkStmts}, {@code rewriteBatchedStatements} and {@code reWriteBatchedInserts}.
 */
@NullMarked
package io.coordination.jdbc.internal.transaction;

import org.jspecify.annotations.NullMarked;
