package io.coordination.jdbc.internal.lock;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
import org.springframework.jdbc.core.JdbcOperations;

/** On MariaDB and MySQL, a write can return only a single number, through {@code last_insert_id}. */
public record MySqlLockDialect(Dialect dialect) implements LockDialect {

    private static final String UPSERT_ASSIGNMENTS = TakeRules.assignments("", "values($1)");

    /**
     * Appended to the last assignment. Yields the fencing token base if the lease is granted and no other ticket is
     * waiting, and 0 otherwise.
     */
    private static final String RETURN_TOKEN_SUFFIX =
            " + 0 * last_insert_id(if(owner = values(owner) and next_ticket = 0 and others_wait = 0, token_base, 0))";

    @Override
    public @Nullable String durabilityWarning(JdbcOperations jdbc) {
        String flushSetting = jdbc.queryForObject("select @@innodb_flush_log_at_trx_commit", String.class);
        return "0".equals(flushSetting) || "2".equals(flushSetting)
                ? "The database may lose a granted lock in a crash because innodb_flush_log_at_trx_commit is "
                        + flushSetting + ". Two instances could then hold the same lock. Set it to 1."
                : null;
    }

    @Override
    public List<LeaseRow> take(JdbcOperations jdbc, TakeRules rules, List<Claim> claims) {
        Sql upsert =
                takeSql(rules, claims, claims.size() == 1 ? "last_insert_id(" + dialect.now() + ")" : dialect.now());
        if (claims.size() == 1) {
            Claim claim = claims.get(0);
            long tokenBase = executeForLastInsertId(jdbc, upsert.add(RETURN_TOKEN_SUFFIX));
            if (tokenBase != 0) {
                return List.of(
                        new LeaseRow(claim.id(), claim.owner(), claim.thread(), tokenBase, claim.lease(), "", 0));
            }
        } else {
            jdbc.update(upsert.text(), upsert.values());
        }
        Sql read = new Sql("select " + LeaseRow.columns(dialect.now()) + " from "
                        + dialect.tableReferenceById(rules.table()) + " where ")
                .add(dialect.in("id", claims.stream().map(Claim::id).toList()));
        return dialect.query(jdbc, read, LeaseRow::mapRow);
    }

    public static Sql takeSql(TakeRules rules, List<Claim> claims, String tokenBase) {
        String row = "(" + rules.row("?, ?, ?, ?, ?, ?", tokenBase, "?") + ")";
        return new Sql("insert into " + rules.table() + " " + rules.columns() + " values ")
                .addEach(claims, ", ", claim -> new Sql(row, claim.values()))
                .add(" on duplicate key update " + UPSERT_ASSIGNMENTS);
    }

    /** Runs the statement and returns the value it passed to {@code last_insert_id}, or 0 if there is none. */
    private static long executeForLastInsertId(JdbcOperations jdbc, Sql update) {
        return Objects.requireNonNull(jdbc.execute(
                connection -> connection.prepareStatement(update.text(), Statement.RETURN_GENERATED_KEYS),
                (PreparedStatement statement) -> {
                    new ArgumentPreparedStatementSetter(update.values()).setValues(statement);
                    statement.executeUpdate();
                    try (ResultSet number = statement.getGeneratedKeys()) {
                        return number.next() ? number.getLong(1) : 0L;
                    }
                }));
    }
}
