package io.coordination.jdbc;

import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;

/**
 * Takes a free lease in one statement. The rules are the same in every database:
 *
 * <ul>
 *   <li>The holder extends its lease, and keeps its token.
 *   <li>A free lock goes to the caller, unless an earlier ticket is next and the lock has been free for less than {@link LeaseRow#RESERVATION}.
 *   <li>A caller that is refused becomes the next one, unless an earlier ticket is. Of further ones the row only says that there are some.
 * </ul>
 *
 * @param now SQL for the present time of the database
 * @param take the statement
 * @param look selects the {@link LeaseRow} of an id
 * @param takeIfUnused a quicker statement that is tried first; null if the database has none
 * @param retake releases and takes in one statement
 */
record LeaseSql(
        TableFormat format,
        String now,
        String take,
        String look,
        @Nullable String takeIfUnused,
        String retake) {

    private static final int MOST_OF_A_THREAD = 60;

    static LeaseSql of(JdbcOperations jdbc, LockTable table) {
        Database database = Database.of(jdbc);
        String now = database.now();
        TableFormat format = TableFormat.of(jdbc, table.name(), table.application());
        String row = LeaseRow.COLUMNS.formatted(now);
        String take;
        String takeIfUnused = null;
        String retake = "update " + table.name() + " set owner = ?, ticket = ?, thread = ?, lease_until = " + now
                + " + ?, token_base = " + (database.isMariaDbOrMySql() ? "last_insert_id" : "")
                + "(greatest(token_base + 1, " + now
                + ")) where id = ? and owner = ? and next_ticket = 0 and others_wait = 0";
        if (database.isPostgres()) {
            take = StandardLeaseSql.postgres(table.name(), format, now) + " returning " + row;
            takeIfUnused =
                    StandardLeaseSql.postgresIfUnused(table.name(), format, now) + " returning token_base, others_wait";
            retake += " returning token_base";
        } else if (database.isH2()) {
            requireEmptyTexts(jdbc);
            take = "select " + row + " from final table (" + StandardLeaseSql.h2(table.name(), format, now) + ")";
            takeIfUnused = "select token_base, others_wait from final table ("
                    + StandardLeaseSql.h2IfUnused(table.name(), now) + ")";
            retake = "select token_base from final table (" + retake + ")";
        } else {
            MariaDbLeaseSql.requireUsualMode(jdbc);
            take = MariaDbLeaseSql.take(table.name(), format, now);
        }
        return new LeaseSql(
                format, now, take, "select " + row + " from " + table.name() + " where id = ?", takeIfUnused, retake);
    }

    private static void requireEmptyTexts(JdbcOperations jdbc) {
        if (!jdbc.queryForList("select 1 where '' is null").isEmpty()) {
            throw new IllegalStateException(
                    "Locks do not work on H2 with MODE=Oracle, in which an empty text is null. Let them stay in this JVM, which is enough for"
                            + " tests: coordination.store=local.");
        }
    }

    String id(Resource resource) {
        return format.id(List.of(resource.name(), resource.key()));
    }

    /** {@return the row of the lock after this request} */
    LeaseRow take(JdbcOperations jdbc, LeaseRequest request) {
        String id = id(request.resource());
        String ticket = request.ticket().toString();
        long lease = micros(request.lease());
        Object[] values = {
            id,
            format.fit(request.resource().name()),
            format.fit(request.resource().key()),
            ticket,
            request.ticket().micros(),
            format.fit(printable(request.holder().thread())),
            lease
        };
        if (takeIfUnused != null) {
            List<LeaseRow> taken = jdbc.query(
                    takeIfUnused,
                    (row, number) -> new LeaseRow(
                            ticket, request.holder().thread(), row.getLong(1), lease, "", row.getInt(2) != 0),
                    values);
            if (!taken.isEmpty()) {
                return taken.get(0);
            }
        }
        if (!format.database().isMariaDbOrMySql()) {
            return Objects.requireNonNull(jdbc.queryForObject(take, LeaseRow::read, values));
        }
        long granted = Database.lastInsertId(jdbc, take, values);
        return granted == 0
                ? Objects.requireNonNull(jdbc.queryForObject(look, LeaseRow::read, id))
                : new LeaseRow(ticket, request.holder().thread(), granted / 2, lease, "", granted % 2 == 1);
    }

    /** {@return the token base; 0 if the released ticket does not hold the lock, or another one waits} */
    long retake(JdbcOperations jdbc, Ticket released, LeaseRequest request) {
        Object[] values = {
            request.ticket().toString(),
            request.ticket().micros(),
            format.fit(printable(request.holder().thread())),
            micros(request.lease()),
            id(request.resource()),
            released.toString()
        };
        if (format.database().isMariaDbOrMySql()) {
            return Database.lastInsertId(jdbc, retake, values);
        }
        List<Long> base = jdbc.query(retake, (row, number) -> row.getLong(1), values);
        return base.isEmpty() ? 0 : base.get(0);
    }

    static long micros(Duration duration) {
        return duration.toNanos() / ChronoUnit.MICROS.getDuration().toNanos();
    }

    /** Names of threads may contain anything, and databases do not take every character. */
    private static String printable(String thread) {
        return thread.codePoints()
                .limit(MOST_OF_A_THREAD)
                .map(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE ? '?' : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
