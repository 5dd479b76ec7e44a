package io.coordination.jdbc.internal.topic;

import io.coordination.causal.Outbox;

/**
 * A message that its publisher is writing.
 *
 * @param number the number in the message's id, which orders the messages of one transaction
 */
record NewMessage(Outbox.Row row, long number, boolean hasOutboxRow) {}
