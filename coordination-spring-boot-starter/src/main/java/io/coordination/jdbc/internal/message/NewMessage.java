package io.coordination.jdbc.internal.message;

import io.coordination.causal.Outbox;
import io.coordination.work.internal.Headers;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A message that its publisher is writing.
 *
 * @param number the number in the message's id, which orders the messages of one transaction
 * @param isUndone set if the transaction has rolled back to a savepoint before the message
 */
public record NewMessage(Outbox.Row row, long number, boolean hasOutboxRow, AtomicBoolean isUndone) {

    NewMessage(Outbox.Row row, long number, boolean hasOutboxRow) {
        this(row, number, hasOutboxRow, new AtomicBoolean());
    }

    public int bytes() {
        return row.payload().length() + Headers.of(row.headers()).bytes();
    }
}
