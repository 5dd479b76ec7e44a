package io.coordination.jdbc.internal.lock;

import static io.coordination.jdbc.internal.dialect.Sql.toTextArray;

import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.lock.Permit;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/**
 * The statement that acquires the first available permit. It computes permit ids the same way as {@link TableFormat}.
 */
final class PostgresPermitSearch {

    private static final String SQL = """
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

    private PostgresPermitSearch() {}

    /**
     * @param now the expression for the database's time
     * @param grantSettings an expression that applies the settings for a grant
     */
    static Sql statement(TakeRules rules, List<PermitClaim> searches, String now, String grantSettings) {
        List<Claim> claims = searches.stream().map(PermitClaim::claim).toList();
        HexFormat hex = HexFormat.of();
        return new Sql(
                SQL.formatted(
                        rules.table(),
                        rules.columns(),
                        rules.row("id, lock_name, lock_key || suffix, owner, ticket, thread", now, "lease"),
                        now,
                        Permit.SEPARATOR,
                        LeaseRow.RESERVATION_MICROS,
                        grantSettings),
                toTextArray(searches, PermitClaim::idPrefix),
                toTextArray(
                        searches,
                        permitClaim ->
                                hex.formatHex(permitClaim.first().lock().key().getBytes(StandardCharsets.UTF_8))),
                toTextArray(claims, Claim::name),
                toTextArray(claims, Claim::key),
                toTextArray(claims, Claim::owner),
                claims.stream().mapToLong(Claim::ticket).toArray(),
                toTextArray(claims, Claim::thread),
                claims.stream().mapToLong(Claim::lease).toArray(),
                searches.stream()
                        .mapToInt(permitClaim -> permitClaim.first().number())
                        .toArray(),
                searches.stream()
                        .mapToInt(permitClaim -> permitClaim.first().limit())
                        .toArray(),
                claims.get(0).headroom());
    }
}
