/**
 * JDBC storage for leases, shared states, fencing tokens, the inbox and the outbox. All except leases participate in
 * the application's transactions.
 */
@NullMarked
package io.coordination.jdbc;

import org.jspecify.annotations.NullMarked;
