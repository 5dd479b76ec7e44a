package io.coordination.jdbc.internal.lock;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.MySqlDialect;
import io.coordination.jdbc.internal.dialect.PostgresDialect;
import io.coordination.jdbc.internal.dialect.Sql;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;

/** The statements of locks that differ between databases. */
public sealed interface LockDialect permits PostgresLockDialect, MySqlLockDialect, LockDialect.H2 {

    static LockDialect of(Dialect dialect) {
        if (dialect instanceof PostgresDialect) {
            return new PostgresLockDialect(dialect);
        }
        return dialect instanceof MySqlDialect ? new MySqlLockDialect(dialect) : new H2(dialect);
    }

    /**
     * Describes the setting that lets a database crash lose grants, and the remedy. Returns null if there is no such
     * setting.
     */
    default @Nullable String durabilityWarning(JdbcOperations jdbc) {
        return null;
    }

    /**
     * Applies {@link TakeRules} to the rows of all claims in one statement, in claim order. Returns the resulting rows
     * in any order.
     */
    List<LeaseRow> take(JdbcOperations jdbc, TakeRules rules, List<Claim> claims);

    /**
     * Finds the first available permit for each search in one statement, and takes it if no other request is waiting
     * for it. Returns one result for each search that found a permit, or null if this database does not support the
     * statement.
     */
    default @Nullable List<FoundPermit> searchPermits(
            JdbcOperations jdbc, TakeRules rules, List<PermitClaim> searches) {
        return null;
    }

    record H2(Dialect dialect) implements LockDialect {

        private static final String UPDATE_ASSIGNMENTS = TakeRules.assignments("held.", "asked.$1");

        private static final String CLAIM_PARAMETERS =
                "cast(? as varchar), cast(? as varchar), cast(? as varchar), cast(? as varchar), cast(? as bigint), cast(? as varchar)";

        @Override
        public List<LeaseRow> take(JdbcOperations jdbc, TakeRules rules, List<Claim> claims) {
            String row = "(" + rules.row(CLAIM_PARAMETERS, dialect.now(), dialect.bigintParameter()) + ")";
            Sql merge = new Sql("select " + LeaseRow.columns(dialect.now()) + " from final table (merge into "
                            + rules.table() + " as held using (values ")
                    .addEach(claims, ", ", claim -> new Sql(row, claim.values()))
                    .add(") as asked " + rules.columns() + " on held.id = asked.id when matched then update set "
                            + UPDATE_ASSIGNMENTS
                            + " when not matched then insert " + rules.columns() + " values "
                            + rules.columns().replaceAll("\\w+", "asked.$0") + ")");
            return dialect.query(jdbc, merge, LeaseRow::mapRow);
        }
    }
}
