package io.coordination.jdbc.internal.timer;

import io.coordination.channel.Body;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.message.DurableTables;
import io.coordination.jdbc.internal.message.OutboxKeys;
import io.coordination.jdbc.internal.message.OutboxWriter;
import io.coordination.jdbc.internal.transaction.CallersTransaction;
import io.coordination.timer.internal.DueTime;
import io.coordination.timer.internal.TimerName;
import io.coordination.timer.internal.TimerStore;
import io.coordination.work.internal.Headers;
import org.springframework.dao.ConcurrencyFailureException;

/**
 * Sets and cancels timers on the caller's connection.
 *
 * <p>Both begin with an insert, and change the existing row if there is one. A delete or an update of a missing row
 * would lock a gap on MariaDB and MySQL, and so block other timers. It would also miss a row that another transaction
 * is replacing.
 */
record TimerWriter(DurableTables tables, OutboxWriter outbox, CallersTransaction transaction) {

    /** A further attempt is needed only if another transaction deletes the row between the two statements. */
    private static final int MAX_ATTEMPTS = 32;

    /** @param label the id in characters that the table can store */
    void set(TimerName name, String label, DueTime due, Body payload, Headers headers) {
        prepare(name);
        transaction.run(jdbc -> {
            Row row = new Row(jdbc, name);
            Sql dueAt = due instanceof DueTime.After
                    ? jdbc.dialect().statementTime().add(" + ?", due.micros())
                    : new Sql("?", due.micros());
            String storedHeaders = headers.toBase64();
            String storedPayload = OutboxWriter.encode(payload);
            return row.insertOrChange(
                    new Sql("?, ?, ?, ", label, storedHeaders, storedPayload).add(dueAt),
                    new Sql(
                                    "update " + jdbc.dialect().tableReferenceById(row.table)
                                            + " set stamp = ?, headers = ?, payload = ?, due_at = ",
                                    row.stamp,
                                    storedHeaders,
                                    storedPayload)
                            .add(dueAt));
        });
    }

    boolean cancel(TimerName name) {
        return prepare(name)
                ? transaction.runInside(jdbc -> cancel(new Row(jdbc, name)))
                : transaction.runInOwnTransaction(jdbc -> cancel(new Row(jdbc, name)));
    }

    private static boolean cancel(Row row) {
        Dialect dialect = row.jdbc.dialect();
        Sql delete = new Sql("delete from " + row.table);
        boolean existed = row.insertOrChange(new Sql("'', '', '', ?", TimerStore.NONE), delete);
        if (!existed) {
            // Without the stamp, an old snapshot would also find the timer that has fired, and fail
            dialect.updateInCallersTransaction(row.jdbc, delete.add(" where id = ? and stamp = ?", row.id, row.stamp));
        }
        return existed;
    }

    /** Returns whether the calling thread has a transaction, and throws an exception if that cannot change the timer. */
    private boolean prepare(TimerName name) {
        boolean isInTransaction =
                outbox.requireWritable(reason -> describeRefusal(name) + reason + ". Set or cancel it");
        if (isInTransaction) {
            // If the database rolls back on its own and the caller continues, the rest must not commit
            transaction.require().watch();
            transaction.require().refuseReplay();
        }
        return isInTransaction;
    }

    private static String describeRefusal(TimerName name) {
        return "The " + name + " cannot be changed: ";
    }

    /**
     * Returns a value that orders timers with the same due time. Each write needs a new one, because InnoDB locks the
     * next entry of a unique index when a deleted key is inserted again.
     */
    String newStamp() {
        return OutboxKeys.newOrderedKey(outbox.nextTimestamp());
    }

    /** The row of one timer on one connection. */
    private final class Row {

        final Session jdbc;
        final TimerName name;
        final String table;
        final String id;
        final String stamp = newStamp();
        final Sql tenant;

        Row(Session jdbc, TimerName name) {
            this.jdbc = jdbc;
            this.name = name;
            this.table = tables.location.requirePrefix(jdbc, describeRefusal(name)) + tables.timer;
            this.id = tables.id(name.topic(), name.id());
            // The id of a state's timeout is random, so it cannot belong to two tenants
            this.tenant = name.isStateTimeout() ? new Sql("''") : tables.location.tenantSql(jdbc);
        }

        /** Returns whether the row existed. */
        boolean insertOrChange(Sql values, Sql change) {
            Dialect dialect = jdbc.dialect();
            Sql insert = new Sql(
                            "insert into " + table + " (id, scope_id, stamp, topic, tenant, timer_id, headers, payload,"
                                    + " due_at) values (?, ?, ?, ?, ",
                            id,
                            tables.scope,
                            stamp,
                            name.topic())
                    .add(tenant)
                    .add(", ")
                    .add(values)
                    .add(")");
            Sql changeOwn = new Sql("")
                    .add(change)
                    .add(" where id = ? and tenant = ", id)
                    .add(tenant);
            for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
                if (dialect.insertIfAbsent(jdbc, insert) == 1) {
                    return false;
                }
                if (dialect.updateInCallersTransaction(jdbc, changeOwn) == 1) {
                    return true;
                }
                requireSameTenant();
            }
            throw new ConcurrencyFailureException(
                    describeRefusal(name) + "other transactions have changed it meanwhile. Repeat this transaction.");
        }

        private void requireSameTenant() {
            Sql query = new Sql("select 1 from " + table + " where id = ? and tenant <> ", id)
                    .add(tenant)
                    .add(jdbc.dialect().forUpdate());
            if (!jdbc.dialect().query(jdbc, query, DurableTables::mapLong).isEmpty()) {
                throw new IllegalStateException(describeRefusal(name) + "it was set on a connection with another"
                        + " schema. All tenants share the ids of timers, so include the tenant in the id, and change"
                        + " a timer only as its tenant.");
            }
        }
    }
}
