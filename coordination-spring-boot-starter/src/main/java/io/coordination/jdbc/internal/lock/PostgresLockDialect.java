package io.coordination.jdbc.internal.lock;

import static io.coordination.jdbc.internal.dialect.Sql.toTextArray;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.PostgresDialect;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.lock.Permit;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.springframework.jdbc.core.JdbcOperations;

/** Batches are passed as arrays, so one prepared statement serves all sizes. */
public record PostgresLockDialect(Dialect dialect) implements LockDialect {

    private static final String UPSERT_ASSIGNMENTS = TakeRules.assignments("held.", "excluded.$1");

    /** A single expression that applies the settings for statements that grant locks. */
    private static final String GRANT_SETTINGS =
            "(" + PostgresDialect.LOCK_TIMEOUT + " || " + PostgresDialect.SYNCHRONOUS_COMMIT + ")";

    /** Acquires the first available permit. It computes permit ids the same way as {@code TableFormat}. */
    private static final String PERMIT_SEARCH = """
            with chosen as (
              select asked.*, found.* from unnest(cast(? as text[]), cast(? as text[]), cast(? as text[]), cast(? as text[]), cast(? as text[]),
                  cast(? as bigint[]), cast(? as text[]), cast(? as bigint[]), cast(? as integer[]), cast(? as integer[]))
                with ordinality as asked(id_beginning, key_bytes, lock_name, lock_key, owner, ticket, thread, lease, first_number, permits, search)
              cross join lateral (
                select permit.*, coalesce(held.needs_rules, false) as needs_rules from (
                  select number, suffix, encode(sha256(decode(id_beginning, 'hex')
                    || convert_to((length(key_bytes) / 2 + length(suffix)) || ':', 'UTF8') || decode(key_bytes, 'hex') || convert_to(suffix, 'UTF8')), 'hex') as id
                  from (select mod(generate_series(first_number, first_number + permits - 1), permits) as number) as numbers,
                    lateral (select case number when 0 then '' else '%5$s' || number end as suffix) as suffixes) as permit
                left join lateral (
                  select owner = asked.owner or next_ticket <> 0 or others_wait <> 0 as needs_rules,
                    owner = asked.owner or lease_until + case when next_ticket <> 0 or others_wait <> 0 then %6$s else 0 end <= %4$s as is_available
                  from %1$s where id = permit.id limit 1) as held on true
                where held.is_available is not false limit 1) as found),
            taken as (
              insert into %1$s as held %2$s select distinct on (id) %3$s from chosen where not needs_rules and (select %7$s) is not null order by id
              on conflict (id) do update set owner = excluded.owner, ticket = excluded.ticket, thread = excluded.thread,
                lease_until = excluded.lease_until, token_base = greatest(held.token_base + 1, excluded.token_base)
              where held.lease_until <= excluded.token_base and held.next_ticket = 0 and held.others_wait = 0
              returning id, owner, token_base)
            select search, number, coalesce(token_base, 0), needs_rules from chosen left join taken using (id, owner)""";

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
        String upsert = "insert into " + rules.table() + " as held " + rules.columns() + " select "
                + rules.row("?, ?, ?, ?, ?, ?", dialect.now(), "?")
                + " where " + GRANT_SETTINGS
                + " is not null on conflict (id) do update set owner = excluded.owner, ticket = excluded.ticket, thread = excluded.thread,"
                + " lease_until = excluded.lease_until, token_base = greatest(held.token_base + 1, excluded.token_base), next_owner = '', next_ticket = 0"
                + " where held.owner = '' and held.lease_until <= excluded.token_base and held.next_owner in ('', excluded.owner)"
                + " returning token_base, others_wait";
        return jdbc.query(
                upsert,
                (row, number) -> new LeaseRow(
                        claim.id(), claim.owner(), claim.thread(), row.getLong(1), claim.lease(), "", row.getInt(2)),
                claim.values());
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
                        toTextArray(claims, Claim::id))
                .add("", toColumns(claims));
    }

    /** Returns an array for each column of the claims, except for their id. */
    private static Object[] toColumns(List<Claim> claims) {
        return new Object[] {
            toTextArray(claims, Claim::name),
            toTextArray(claims, Claim::key),
            toTextArray(claims, Claim::owner),
            claims.stream().mapToLong(Claim::ticket).toArray(),
            toTextArray(claims, Claim::thread),
            claims.stream().mapToLong(Claim::lease).toArray()
        };
    }

    @Override
    public List<FoundPermit> searchPermits(JdbcOperations jdbc, TakeRules rules, List<PermitClaim> searches) {
        List<Claim> claims = searches.stream().map(PermitClaim::claim).toList();
        HexFormat hex = HexFormat.of();
        Sql search = new Sql(
                        PERMIT_SEARCH.formatted(
                                rules.table(),
                                rules.columns(),
                                rules.row(
                                        "id, lock_name, lock_key || suffix, owner, ticket, thread",
                                        dialect.now(),
                                        "lease"),
                                dialect.now(),
                                Permit.SEPARATOR,
                                LeaseRow.RESERVATION_MICROS,
                                GRANT_SETTINGS),
                        toTextArray(searches, PermitClaim::idPrefix),
                        toTextArray(
                                searches,
                                permit -> hex.formatHex(
                                        permit.first().lock().key().getBytes(StandardCharsets.UTF_8))))
                .add("", toColumns(claims))
                .add(
                        "",
                        searches.stream()
                                .mapToInt(permit -> permit.first().number())
                                .toArray(),
                        searches.stream()
                                .mapToInt(permit -> permit.first().limit())
                                .toArray(),
                        claims.get(0).headroom());
        return dialect.query(
                jdbc,
                search,
                (row, index) -> new FoundPermit(row.getInt(1) - 1, row.getInt(2), row.getLong(3), row.getBoolean(4)));
    }
}
