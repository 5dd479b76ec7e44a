/** The outbox and the tables of durable topics. Start at {@code DurableTables}. */
@NullMarked
package io.coordination.jdbc.internal.topic;

import org.jspecify.annotations.NullMarked;
