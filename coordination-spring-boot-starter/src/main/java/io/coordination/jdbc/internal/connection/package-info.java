/**
 * The only package that opens, borrows and returns connections. Start at {@code Database} and
 * {@code OwnConnections}.
 *
 * <p>If the application switches to another database, each feature follows with its next call, and all leases end at
 * once. If only the schema changes behind a data source that hides its pool, each lease ends at its next renewal
 * instead. Until a connection of that pool is free, the new schema is taken for that of a tenant. The messages of that
 * moment then stay in the former schema, and a warning is logged. A transaction that is still open on the former server
 * can no longer publish durable messages, and a running {@code oncePerApplication} listener commits only if the new
 * database has its message.
 */
@NullMarked
package io.coordination.jdbc.internal.connection;

import org.jspecify.annotations.NullMarked;
