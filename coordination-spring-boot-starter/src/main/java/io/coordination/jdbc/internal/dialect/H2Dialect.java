package io.coordination.jdbc.internal.dialect;

import io.coordination.jdbc.internal.sql.Claim;
import io.coordination.jdbc.internal.sql.LeaseRow;
import io.coordination.jdbc.internal.sql.Sql;
import io.coordination.jdbc.internal.sql.TakeRules;
import java.sql.Connection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.springframework.jdbc.core.JdbcOperations;

/** The dialect for H2, in any compatibility mode except Oracle. */
record H2Dialect() implements Dialect {

    private static final String UPDATE_ASSIGNMENTS = TakeRules.assignments("held.", "asked.$1");

    private static final String CLAIM_PARAMETERS =
            "cast(? as varchar), cast(? as varchar), cast(? as varchar), cast(? as varchar), cast(? as bigint), cast(? as varchar)";

    /** Uses {@code datediff}, because H2 extracts the epoch with a slow decimal division. */
    @Override
    public String now() {
        return "datediff(microsecond, timestamp '1970-01-01 00:00:00', current_timestamp at time zone 'UTC')";
    }

    /**
     * Uses the JVM's clock, because H2's time does not advance during a transaction. H2 usually runs in this JVM or on
     * the same machine.
     */
    @Override
    public Sql statementTime() {
        return new Sql("cast(? as bigint)", ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()));
    }

    @Override
    public String shortLockTimeout() {
        return "set lock_timeout 500";
    }

    @Override
    public void requireLockSupport(JdbcOperations jdbc) {
        if (!jdbc.queryForList("select 1 where '' is null").isEmpty()) {
            throw new IllegalStateException(
                    "Locks do not work on H2 with MODE=Oracle, which treats an empty string as null."
                            + " Use locks local to this JVM, which is enough for tests: coordination.store=local.");
        }
    }

    @Override
    public String qualify(JdbcOperations jdbc, String table) {
        return '"' + String.valueOf(jdbc.execute(Connection::getSchema)).replace("\"", "\"\"") + "\"." + table;
    }

    @Override
    public List<LeaseRow> take(JdbcOperations jdbc, TakeRules rules, List<Claim> claims) {
        String row = "(" + rules.row(CLAIM_PARAMETERS, now(), "cast(? as bigint)") + ")";
        Sql merge = new Sql("select " + LeaseRow.columns(now()) + " from final table (merge into " + rules.table()
                        + " as held using (values ")
                .addEach(claims, ", ", claim -> new Sql(row, claim.values()))
                .add(") as asked " + rules.columns() + " on held.id = asked.id when matched then update set "
                        + UPDATE_ASSIGNMENTS
                        + " when not matched then insert " + rules.columns() + " values "
                        + rules.columns().replaceAll("\\w+", "asked.$0") + ")");
        return query(jdbc, merge, LeaseRow::mapRow);
    }
}
