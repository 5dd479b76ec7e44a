package io.coordination.jdbc.internal.lock;

import static io.coordination.jdbc.internal.dialect.Sql.toTextArray;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.PostgresDialect;
import io.coordination.jdbc.internal.dialect.Sql;
import java.util.List;
import org.springframework.jdbc.core.JdbcOperations;

/** Batches are passed as arrays, so one prepared statement serves all sizes. */
public record PostgresLockDialect(Dialect dialect) implements LockDialect {

    private static final String UPSERT_ASSIGNMENTS = TakeRules.assignments("held.", "excluded.$1");

    /** A single expression that applies the settings for statements that grant locks. */
    private static final String GRANT_SETTINGS =
            "(" + PostgresDialect.LOCK_TIMEOUT + " || " + PostgresDialect.SYNCHRONOUS_COMMIT + ")";

    @Override
    public List<LeaseRow> take(JdbcOperations jdbc, TakeRules rules, List<Claim> claims) {
        List<LeaseRow> taken = claims.size() == 1 ? takeIfUncontended(jdbc, rules, claims.get(0)) : List.of();
        if (!taken.isEmpty()) {
            return taken;
        }
        Sql upsert = takeAllSql(rules, claims, LeaseRow.columns(dialect.now()));
        return jdbc.query(upsert.text(), LeaseRow::mapRow, upsert.values());
    }

    /**
     * The fast path for a single caller when the lock is free and has no waiters. PostgreSQL prepares this statement
     * much faster than the batch statement.
     */
    private List<LeaseRow> takeIfUncontended(JdbcOperations jdbc, TakeRules rules, Claim claim) {
        Sql upsert = takeIfUncontendedSql(rules, claim);
        return jdbc.query(
                upsert.text(),
                (row, number) -> new LeaseRow(
                        claim.id(), claim.owner(), claim.thread(), row.getLong(1), claim.lease(), "", row.getInt(2)),
                upsert.values());
    }

    private Sql takeIfUncontendedSql(TakeRules rules, Claim claim) {
        String upsert = "insert into " + rules.table() + " as held " + rules.columns() + " select "
                + rules.row("?, ?, ?, ?, ?, ?", dialect.now(), "?")
                + " where " + GRANT_SETTINGS
                + " is not null on conflict (id) do update set owner = excluded.owner, ticket = excluded.ticket, thread = excluded.thread,"
                + " lease_until = excluded.lease_until, token_base = greatest(held.token_base + 1, excluded.token_base), next_owner = '', next_ticket = 0"
                + " where held.owner = '' and held.lease_until <= excluded.token_base and held.next_owner in ('', excluded.owner)"
                + " returning token_base, others_wait";
        return new Sql(upsert, claim.values());
    }

    public Sql takeAllSql(TakeRules rules, List<Claim> claims, String result) {
        return new Sql(
                "insert into " + rules.table() + " as held " + rules.columns() + " select "
                        + rules.row("id, lock_name, lock_key, owner, ticket, thread", dialect.now(), "lease")
                        + " from unnest(cast(? as text[]), cast(? as text[]), cast(? as text[]), cast(? as text[]), cast(? as bigint[]), cast(? as text[]),"
                        + " cast(? as bigint[])) as claims(id, lock_name, lock_key, owner, ticket, thread, lease) where (select "
                        + GRANT_SETTINGS + ") is not null on conflict (id) do update set " + UPSERT_ASSIGNMENTS
                        + " returning " + result,
                claims.get(0).headroom(),
                toTextArray(claims, Claim::id),
                toTextArray(claims, Claim::name),
                toTextArray(claims, Claim::key),
                toTextArray(claims, Claim::owner),
                claims.stream().mapToLong(Claim::ticket).toArray(),
                toTextArray(claims, Claim::thread),
                claims.stream().mapToLong(Claim::lease).toArray());
    }

    @Override
    public List<FoundPermit> searchPermits(JdbcOperations jdbc, TakeRules rules, List<PermitClaim> searches) {
        Sql search = PostgresPermitSearch.statement(rules, searches, dialect.now(), GRANT_SETTINGS);
        return dialect.query(
                jdbc,
                search,
                (row, index) -> new FoundPermit(row.getInt(1) - 1, row.getInt(2), row.getLong(3), row.getBoolean(4)));
    }
}
