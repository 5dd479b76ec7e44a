package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.MySqlDialect;
import io.coordination.jdbc.internal.dialect.PostgresDialect;
import io.coordination.jdbc.internal.dialect.RollbackBehavior;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.lock.Claim;
import io.coordination.jdbc.internal.lock.LeaseRow;
import io.coordination.jdbc.internal.lock.MySqlLockDialect;
import io.coordination.jdbc.internal.lock.PostgresLockDialect;
import io.coordination.jdbc.internal.lock.TakeRules;
import io.coordination.lock.FencingToken;
import java.util.List;

/**
 * The statements that acquire locks and raise their tokens in one transaction. The last one yields the columns of a
 * {@link LeaseRow}, followed by the token of its fence row, {@code used_at} and the current time.
 *
 * @param table the fence table, whose ids must be those of the lock table
 * @param usedAt SQL for the minimum of {@code used_at}
 * @param digest SQL for the name of the advisory lock of the row {@code asked}
 */
record FencedGrant(TakeRules rules, String table, String usedAt, Sql digest) {

    /**
     * @param begin begins the transaction; empty if the round trip is one by itself
     */
    public record Steps(List<String> begin, List<Sql> statements) {}

    /** @param fenced the claims whose tokens are raised if they are granted */
    Steps steps(RollbackBehavior database, List<Claim> claims, List<Claim> fenced) {
        if (database != RollbackBehavior.POSTGRESQL) {
            return database == RollbackBehavior.MARIADB ? onMariaDb(claims, fenced) : onMySql(claims, fenced);
        }
        PostgresDialect dialect = new PostgresDialect();
        return onPostgres(
                new PostgresLockDialect(dialect).takeAllSql(rules, claims, "*"),
                dialect.in("owner", fenced.stream().map(Claim::owner).toList()));
    }

    /**
     * One statement, because a sender that paused between two would keep its rows locked. The count makes the short
     * timeout of the raise begin only after all grants.
     */
    private Steps onPostgres(Sql take, Sql isFenced) {
        Sql grant = new Sql("with asked as (")
                .add(take)
                .add("), raised as (" + insert(" as fence") + "asked where case when ")
                .add(isFenced)
                .add(" and (select set_config('lock_timeout', '50ms', true) || count(*) from asked) is not null then "
                        + FenceDialect.isUnlocked(table)
                        + " and pg_try_advisory_xact_lock(cast(cast('x' || left(")
                .add(digest)
                .add(", 16) as bit(64)) as bigint)) end on conflict (id) do update set"
                        + FenceDialect.assignments("fence", "excluded.token", usedAt)
                        + " returning id, token, used_at) " + select("asked", "raised"));
        return new Steps(List.of(), List.of(new Sql(FenceDialect.POSTGRES_SETTINGS), grant));
    }

    /** Fails at once if a fence row is locked, because skipping it would need a temporary table. */
    private Steps onMariaDb(List<Claim> claims, List<Claim> fenced) {
        Sql raise = new Sql("set statement innodb_lock_wait_timeout = 0, lock_wait_timeout = 0 for ")
                .add(raiseOnMySql(fenced, ""));
        return new Steps(List.of("begin"), around(claims, raise));
    }

    private Steps onMySql(List<Claim> claims, List<Claim> fenced) {
        return new Steps(
                FenceDialect.MYSQL.beginStatements(),
                around(claims, raiseOnMySql(fenced, FenceDialect.isUnlocked(table) + " and ")));
    }

    private Sql raiseOnMySql(List<Claim> fenced, String conditionPrefix) {
        Dialect dialect = new MySqlDialect();
        return new Sql(insert("") + dialect.tableReferenceById(rules.table() + " asked") + " where ")
                .add(dialect.in("asked.id", fenced.stream().map(Claim::id).toList()))
                .add(" and case when ")
                .add(dialect.in("owner", fenced.stream().map(Claim::owner).toList()))
                .add(" then " + conditionPrefix + "is_free_lock(")
                .add(digest)
                .add(") end on duplicate key update" + FenceDialect.assignments(table, "values(token)", usedAt));
    }

    private List<Sql> around(List<Claim> claims, Sql raise) {
        Dialect dialect = new MySqlDialect();
        Sql read = new Sql(select(dialect.tableReferenceById(rules.table()), dialect.tableReferenceById(table))
                        + " where ")
                .add(dialect.in("id", claims.stream().map(Claim::id).toList()));
        return List.of(MySqlLockDialect.takeSql(rules, claims, rules.now()), raise, read);
    }

    private String insert(String alias) {
        return "insert into " + table + alias + " (id, lock_name, lock_key, token, used_at" + rules.columnSuffix()
                + ") select asked.id, asked.lock_name, asked.lock_key, token_base * " + FencingToken.BLOCK + ", "
                + usedAt + rules.valueSuffix() + " from ";
    }

    private String select(String locks, String fences) {
        return "select " + LeaseRow.columns(rules.now()) + ", token, used_at, " + rules.now() + " from " + locks
                + " left join " + fences + " using (id)";
    }
}
