package io.coordination.jdbc.internal.lock;

import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.lock.LeaseBatches;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Permit;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.lock.internal.RequestDeadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The SQL statements for lock rows. Each handles any number of rows and is committed separately, so that a paused
 * process never holds a row lock. Rows refer to holders and waiters by their {@link Ticket}, which identifies one
 * acquisition.
 */
public final class LockRows {

    private static final int MAXIMUM_THREAD_NAME_LENGTH = 60;

    private final String table;
    private final TableFormat format;
    private final Dialect dialect;
    private final String now;
    private final TakeRules rules;
    private final String ticketMarker;
    private final RequestDeadline deadline;

    /**
     * Reads the format of the table.
     *
     * @param ticketMarker {@link LeaseRow#DECRYPTION_MARKER}, or empty
     * @throws IllegalStateException if locks are not supported on this database
     */
    public LockRows(Session jdbc, LockTable table, String ticketMarker, RequestDeadline deadline) {
        this.ticketMarker = ticketMarker;
        this.deadline = deadline;
        this.dialect = jdbc.dialect();
        dialect.requireLockSupport(jdbc);
        this.table = table.name();
        this.format = TableFormat.of(jdbc, table.name(), table.application());
        this.now = dialect.now();
        this.rules = new TakeRules(
                table.name(), format.columnSuffix(), format.valueSuffix(), now, dialect.bigintParameter());
    }

    public String id(Resource resource) {
        return format.id(List.of(resource.name(), resource.key()));
    }

    /** Encodes a ticket of this process as it is stored in the rows. */
    String encode(Ticket ticket) {
        return ticket.owner() + "@" + ticketMarker + ticket.micros();
    }

    Claim claim(LeaseRequest request) {
        Resource resource = request.resource();
        return new Claim(
                id(resource),
                format.replaceUnsupportedCharacters(resource.name()),
                format.replaceUnsupportedCharacters(resource.key()),
                encode(request.ticket()),
                request.ticket().micros(),
                format.replaceUnsupportedCharacters(
                        sanitizeThreadName(request.holder().thread())),
                Sql.toMicros(request.lease()),
                Long.MAX_VALUE - deadline.of(request));
    }

    /**
     * Attempts to acquire the claimed locks, and returns the resulting rows by id. Rows are locked in id order, so that
     * two batches cannot deadlock.
     */
    Map<String, LeaseRow> tryAcquire(Session jdbc, List<Claim> claims) {
        List<Claim> sorted =
                claims.stream().sorted(Comparator.comparing(Claim::id)).toList();
        return rowsById(LockDialect.of(dialect).take(jdbc, rules, sorted));
    }

    /** Also raises the tokens of fenced locks where possible. Each request has its claim at the same index. */
    Map<String, LeaseRow> tryAcquire(
            Session jdbc, List<LeaseRequest> requests, List<Claim> claims, FencedGrants raiser) {
        List<LeaseRow> taken = raiser.tryTake(jdbc, rules, requests, claims);
        return taken == null ? tryAcquire(jdbc, claims) : rowsById(taken);
    }

    /** See {@link LockDialect#searchPermits}. */
    @Nullable
    List<FoundPermit> searchPermits(Session jdbc, List<LeaseRequest> searches) {
        return LockDialect.of(dialect)
                .searchPermits(
                        jdbc, rules, searches.stream().map(this::toPermitClaim).toList());
    }

    private PermitClaim toPermitClaim(LeaseRequest search) {
        Permit first = Objects.requireNonNull(search.permit());
        return new PermitClaim(
                first,
                claim(search.only(first.withNumber(0))),
                format.digestInputPrefix(first.lock().name()));
    }

    /**
     * Transfers a lease to another ticket of the same process. Succeeds only if the released ticket held the lease and
     * no other ticket was waiting.
     */
    boolean reacquire(Session jdbc, Ticket released, Claim claim) {
        Sql update = new Sql(
                update() + "owner = ?, ticket = ?, thread = ?, lease_until = " + now + " + " + rules.beforeDeadline("?")
                        + ", token_base = greatest(token_base + 1, " + now
                        + ") where id = ? and owner = ? and next_ticket = 0 and others_wait = 0",
                claim.owner(),
                claim.ticket(),
                claim.thread(),
                claim.lease(),
                claim.headroom(),
                claim.id(),
                encode(released));
        return dialect.update(jdbc, update, Commit.DURABLE) == 1;
    }

    /** Extends the leases that these claims still hold. */
    void renew(Session jdbc, List<Claim> claims) {
        // Keyed by lock and ticket, because one ticket may hold several permits, each with its own minimum hold time
        Map<String, Long> leases =
                claims.stream().collect(Collectors.toMap(claim -> claim.id() + claim.owner(), Claim::lease, Math::max));
        long defaultLease = leases.values().iterator().next();
        leases.values().removeIf(lease -> lease == defaultLease);
        Sql leaseDuration = leases.isEmpty()
                ? new Sql("?", defaultLease)
                : new Sql("case concat(id, owner) ")
                        .addEach(
                                leases.entrySet(),
                                " ",
                                entry -> new Sql("when ? then " + entry.getValue(), entry.getKey()))
                        .add(" else " + defaultLease + " end");
        Sql update = new Sql(update() + "lease_until = greatest(lease_until, " + now + " + ")
                .add(rules.beforeDeadline(leaseDuration.text()), leaseDuration.values())
                .add(")", claims.get(0).headroom())
                .add(heldByCondition(
                        claims.stream().map(Claim::id).toList(),
                        claims.stream().map(Claim::owner).toList()));
        dialect.update(jdbc, update, Commit.DURABLE);
    }

    /**
     * Releases the leases of these tickets in one round trip, except where several instances wait.
     *
     * @param onReserved receives the rows that are now free and have a next waiter; null if that waiter cannot be woken
     * @return whether all tickets are known to be released
     */
    boolean releaseWithoutQueue(
            Session jdbc, List<String> ids, List<String> tickets, @Nullable Consumer<LeaseRow> onReserved) {
        Sql update = new Sql(update() + "owner = '', lease_until = " + now)
                .add(heldByCondition(ids, tickets))
                .add(" and others_wait = 0");
        if (onReserved == null || !dialect.canSendTogether(jdbc)) {
            return dialect.update(
                            jdbc, update.add(onReserved == null ? "" : " and next_ticket = 0"), Commit.MAY_BE_LOST)
                    == ids.size();
        }
        List<Sql> steps = dialect.updateAndRead(
                update, LeaseRow.columns(now), select(dialect.in("id", ids)).add(" and owner = ''"));
        Statements statements = new Statements(jdbc);
        statements.execute(steps.get(0));
        List<LeaseRow> released = statements.queryNow(steps.get(1), LeaseRow::mapRow);
        released.removeIf(row -> tickets.contains(row.next()));
        released.stream().filter(row -> !row.next().isEmpty()).forEach(onReserved);
        return released.size() == ids.size();
    }

    private Sql heldByCondition(List<String> ids, List<String> tickets) {
        if (ids.size() == 1) {
            return new Sql(" where id = ? and owner = ?", ids.get(0), tickets.get(0));
        }
        // Match id and ticket as a pair, because one ticket may hold one permit of a lock while waiting for another
        List<String> pairs = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            pairs.add(ids.get(i) + tickets.get(i));
        }
        return new Sql(" where ").add(dialect.in("id", ids)).add(" and ").add(dialect.in("concat(id, owner)", pairs));
    }

    /**
     * Applies each handover whose row is unchanged since it was read, and returns the number of rows updated. Only the
     * holder ever shortens a lease.
     */
    int handOver(Session jdbc, List<HandOver> handOvers) {
        Sql update = new Sql(update())
                .add(buildAssignment(
                        "lease_until",
                        handOvers,
                        change -> new Sql(
                                change.releasedByHolder()
                                        ? now
                                        : change.isFree() ? "greatest(lease_until, " + now + ")" : "lease_until")))
                .add(", ")
                .add(buildAssignment("owner", handOvers, change -> new Sql(change.releasedByHolder() ? "''" : "owner")))
                .add(", ")
                .add(buildAssignment("next_owner", handOvers, change -> new Sql("?", change.next())))
                .add(", ")
                .add(buildAssignment(
                        "next_ticket", handOvers, change -> new Sql("?", LeaseRow.timeMicros(change.next()))))
                .add(", ")
                .add(buildAssignment("others_wait", handOvers, change -> new Sql("?", change.waiterState())))
                .add(" where ")
                .add(dialect.in(
                        "id",
                        handOvers.stream()
                                .map(change -> change.previousRow().id())
                                .toList()))
                .add(" and (")
                .addEach(handOvers, " or ", change -> unchangedCondition(change.previousRow()))
                .add(")");
        return dialect.update(jdbc, update, Commit.MAY_BE_LOST);
    }

    private static Sql buildAssignment(String column, List<HandOver> handOvers, Function<HandOver, Sql> value) {
        return new Sql(column + " = case id ")
                .addEach(
                        handOvers,
                        " ",
                        change -> new Sql("when ? then ", change.previousRow().id()).add(value.apply(change)))
                .add(" else " + column + " end");
    }

    private static Sql unchangedCondition(LeaseRow row) {
        return new Sql(
                "id = ? and owner = ? and next_owner = ? and others_wait = ?",
                row.id(),
                row.owner(),
                row.next(),
                row.waiterState());
    }

    /** Forces a concurrent release that has already read the queues of these locks to read them again. */
    void markQueuesChanged(Session jdbc, List<String> ids) {
        Sql update = new Sql(update() + "others_wait = " + LeaseRow.QUEUED + " + mod(others_wait + 1 - "
                + LeaseRow.QUEUED + ", 1000000) where others_wait >= " + LeaseRow.QUEUED + " and ");
        dialect.update(jdbc, update.add(dialect.in("id", ids)), Commit.MAY_BE_LOST);
    }

    /** Clears the waiter flags of locks with an unreliable queue. The caller must then wake all their waiters. */
    void clearWaiterFlags(Session jdbc, List<String> ids) {
        Sql update = new Sql(update() + "others_wait = 0 where others_wait < " + LeaseRow.QUEUED + " and ");
        dialect.update(jdbc, update.add(dialect.in("id", ids)), Commit.MAY_BE_LOST);
    }

    /** Returns the existing rows of the given locks, using one statement per thousand locks. */
    public Map<Resource, LeaseRow> readLocks(Session jdbc, List<Resource> locks) {
        Map<Resource, LeaseRow> found = new HashMap<>();
        for (List<Resource> part : Sql.split(locks, LeaseBatches.MAXIMUM_SIZE)) {
            Map<String, Resource> rowsById =
                    part.stream().collect(Collectors.toMap(this::id, Function.identity(), (first, duplicate) -> first));
            read(jdbc, List.copyOf(rowsById.keySet())).forEach((id, row) -> found.put(rowsById.get(id), row));
        }
        return found;
    }

    public Map<String, LeaseRow> read(Session jdbc, List<String> ids) {
        return read(jdbc, dialect.in("id", ids));
    }

    /** @param condition a condition on the id column */
    Map<String, LeaseRow> read(Session jdbc, Sql condition) {
        return rowsById(dialect.query(jdbc, select(condition), LeaseRow::mapRow));
    }

    private Sql select(Sql condition) {
        return new Sql("select " + LeaseRow.columns(now) + " from " + dialect.tableReferenceById(table) + " where ")
                .add(condition);
    }

    /** Returns the ids of the rows that another transaction has locked, without waiting for that transaction. */
    public Set<String> blockedIds(Session jdbc, List<String> ids) {
        Set<String> blockedIds = new HashSet<>(read(jdbc, ids).keySet());
        Sql select = new Sql("select id from " + dialect.tableReferenceById(table) + " where ")
                .add(dialect.in("id", ids))
                .add(dialect.forUpdateSkipLocked());
        dialect.query(jdbc, select, (row, number) -> row.getString(1)).forEach(blockedIds::remove);
        return blockedIds;
    }

    void delete(Session jdbc, List<String> ids) {
        dialect.update(jdbc, dialect.deleteByIds(table, ids), Commit.MAY_BE_LOST);
    }

    /** Returns the condition for the rows of locks that have not been held for the given duration. */
    public static Sql unusedCondition(Dialect dialect, Duration age) {
        return new Sql(
                "lease_until < " + dialect.now() + " - ? and token_base < " + dialect.now() + " - ?",
                Sql.toMicros(age),
                Sql.toMicros(age));
    }

    private String update() {
        return "update " + dialect.tableReferenceById(table) + " set ";
    }

    private static Map<String, LeaseRow> rowsById(List<LeaseRow> rows) {
        Map<String, LeaseRow> byId = new HashMap<>();
        rows.forEach(row -> byId.put(row.id(), row));
        return byId;
    }

    /** Truncates a thread name, and replaces the characters that databases may reject. */
    private static String sanitizeThreadName(String thread) {
        return thread.codePoints()
                .limit(MAXIMUM_THREAD_NAME_LENGTH)
                .map(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE ? '?' : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
