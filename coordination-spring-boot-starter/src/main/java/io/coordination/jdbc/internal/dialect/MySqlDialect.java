package io.coordination.jdbc.internal.dialect;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.util.StringUtils;

/**
 * The dialect for MariaDB and MySQL. Writes cannot return rows, but can return a single number through
 * {@code last_insert_id}.
 */
public record MySqlDialect() implements Dialect {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /** The dedicated connections, and whether each accepts several statements at once. */
    private static final Map<Connection, Boolean> DEDICATED = Collections.synchronizedMap(new WeakHashMap<>());

    /** Makes a write return a generated key, without changing the last one that the application has generated. */
    public static final String REFUSAL = "last_insert_id(greatest(last_insert_id(), 1))";

    /**
     * Only MariaDB executes the SQL comment. MySQL has no idle transaction timeout, only one for all idle connections;
     * the starter's pool closes idle connections before that timeout expires.
     */
    private static final String IDLE_TIMEOUTS = "set session wait_timeout = 90 /*M! , idle_transaction_timeout = 5 */";

    private static final String CHARACTER_SET_QUERY = "select min(character_set_name) from information_schema.columns"
            + " where table_schema = coalesce(nullif(?, ''), database()) and table_name = ? and character_set_name is not null";

    @Override
    public String now() {
        return "timestampdiff(microsecond, '1970-01-01', utc_timestamp(6))";
    }

    @Override
    public Charset charset(JdbcOperations jdbc, String table) {
        int dot = table.indexOf('.');
        String name = jdbc.queryForObject(
                CHARACTER_SET_QUERY,
                String.class,
                table.substring(0, Math.max(0, dot)).replace("`", ""),
                table.substring(dot + 1));
        return switch (String.valueOf(name)) {
            case "utf8mb4" -> StandardCharsets.UTF_8;
            case "latin1" -> StandardCharsets.ISO_8859_1;
            default -> StandardCharsets.US_ASCII;
        };
    }

    @Override
    public Map<String, String> loginTimeouts() {
        return Map.of("connectTimeout", "10000", "socketTimeout", "10000");
    }

    @Override
    public Map<String, String> dedicatedConnectionProperties() {
        Map<String, String> properties = new HashMap<>(loginTimeouts());
        properties.put("allowMultiQueries", "true");
        // Otherwise, Connector/J asks the server before each write whether the session is read-only
        properties.put("readOnlyPropagatesToServer", "false");
        return properties;
    }

    /** The URL, the pool's properties or a proxy may forbid several statements at once. */
    @Override
    public void inspectDedicatedConnection(Connection connection) throws SQLException {
        DEDICATED.put(connection, false);
        try (PreparedStatement probe = connection.prepareStatement("do ?; select ?")) {
            probe.setInt(1, 1);
            probe.setInt(2, 2);
            if (!probe.execute() && probe.getMoreResults()) {
                DEDICATED.put(connection, true);
            }
        } catch (SQLException refused) {
            if (SqlErrors.isConnectionFailure(refused)) {
                throw refused;
            }
            log.debug("A dedicated connection sends its statements one at a time", refused);
        }
    }

    /** The driver also lists the settings from its properties in the URL. */
    @Override
    public Optional<String> sessionQueryIfReplaying(Connection connection) throws SQLException {
        return String.valueOf(connection.getMetaData().getURL()).contains("transactionReplay=true")
                ? Optional.of("select concat(connection_id(), ' ', (" + serverIdentityQuery() + "))")
                : Optional.empty();
    }

    @Override
    public boolean canSendTogether(JdbcOperations jdbc) {
        return Boolean.TRUE.equals(jdbc.execute(
                (Connection connection) -> DEDICATED.getOrDefault(DriverTransactionStatus.unwrap(connection), false)));
    }

    public static boolean isMariaDb(JdbcOperations jdbc) {
        return jdbc.execute(RollbackBehavior::of) == RollbackBehavior.MARIADB;
    }

    /** Before {@code execute} runs a write, Connector/J asks the server whether the session is read-only. */
    @Override
    public boolean prefersExecuteUpdate(Sql statement) {
        return Stream.of("insert ", "update ", "delete ").anyMatch(statement.text()::startsWith);
    }

    @Override
    public boolean endsWithUpdateCount(Sql query) {
        return MariaDbBlock.isBlock(query);
    }

    /** Under {@code SERIALIZABLE}, each read would wait for the rows of open publishers. */
    @Override
    public List<String> beginStatements(Commit commit) {
        return List.of("set transaction isolation level repeatable read", "begin");
    }

    @Override
    public String asAscii(String column) {
        return "convert(" + column + " using ascii)";
    }

    @Override
    public List<String> dedicatedConnectionSettings() {
        return List.of("set session innodb_lock_wait_timeout = 1", IDLE_TIMEOUTS);
    }

    /** Rejects SQL modes that change the meaning of the statements. ORACLE implies SIMULTANEOUS_ASSIGNMENT. */
    @Override
    public void requireLockSupport(JdbcOperations jdbc) {
        String modes = Objects.requireNonNull(jdbc.queryForObject("select @@sql_mode", String.class));
        for (String unsupportedMode : List.of("ORACLE", "SIMULTANEOUS_ASSIGNMENT", "EMPTY_STRING_IS_NULL")) {
            if (List.of(modes.split(",")).contains(unsupportedMode)) {
                throw new IllegalStateException("Locks do not work with the sql_mode " + unsupportedMode
                        + ". Configure a separate DataSource without that mode, and set"
                        + " coordination.jdbc.data-source to its name.");
            }
        }
    }

    /** Forces the primary index, because a full scan of a small table would wait for every locked row. */
    @Override
    public String tableReferenceById(String table) {
        return table + " force index (primary)";
    }

    /** An index without a name is called like its first column. */
    @Override
    public String tableReferenceBy(String table, String column) {
        return table + " force index (" + column + ")";
    }

    /** MySQL ignores {@code force index} in a delete, and obeys the hint. Only MariaDB executes the other comments. */
    @Override
    public Sql deleteByIds(String table, List<String> ids) {
        return new Sql("delete /*+ index(" + StringUtils.unqualify(table) + " primary) */ /*M! " + table + " */ from "
                        + table + " /*M! force index (primary) */ where ")
                .add(in("id", ids));
    }

    @Override
    public List<String> beginBulkStatements() {
        return List.of("set transaction isolation level read committed", "begin");
    }

    @Override
    public List<TemporarySetting> temporarySettings(JdbcOperations jdbc) {
        List<TemporarySetting> settings = new ArrayList<>();
        // The rows of an instance that is cut off would stay locked on MySQL for the whole wait_timeout
        if (DEDICATED.containsKey(jdbc.execute(DriverTransactionStatus::unwrap)) && !isMariaDb(jdbc)) {
            settings.add(new TemporarySetting("set session wait_timeout = 5", IDLE_TIMEOUTS));
        }
        // A second replay omits the statement that began the transaction
        if (Objects.requireNonNull(jdbc.execute(this::sessionQueryIfReplaying)).isPresent()) {
            settings.add(new TemporarySetting("set autocommit = 0", "set autocommit = 1"));
        }
        return settings;
    }

    @Override
    public Sql positionIn(String column, List<String> values) {
        return new Sql("field(" + column + ", ?".repeat(values.size()) + ")", values.toArray());
    }

    @Override
    public Sql indexedJoin(String table, String alias, Sql condition) {
        return new Sql("straight_join " + table + " " + alias + " on ").add(condition);
    }

    /** MariaDB's driver logs each error, and {@code insert ignore} would also accept values that it has to truncate. */
    @Override
    public String ignoreDuplicateClause() {
        return " on duplicate key update id = id";
    }

    /**
     * By default, the drivers count a duplicate like an inserted row.
     */
    @Override
    public int insertIfAbsent(JdbcOperations jdbc, Sql insert) {
        return executeUnlessRefused(
                jdbc, new Sql("").add(insert).add(" on duplicate key update id = if(" + REFUSAL + ", id, id)"));
    }

    /** Returns the update count, or 0 if the statement has evaluated {@link #REFUSAL}. */
    public static int executeUnlessRefused(JdbcOperations jdbc, Sql upsert) {
        return Objects.requireNonNull(jdbc.execute(
                connection -> connection.prepareStatement(upsert.text(), Statement.RETURN_GENERATED_KEYS),
                (PreparedStatement statement) -> {
                    new ArgumentPreparedStatementSetter(upsert.values()).setValues(statement);
                    int count = statement.executeUpdate();
                    try (ResultSet duplicate = statement.getGeneratedKeys()) {
                        return duplicate.next() ? 0 : count;
                    }
                }));
    }

    /** The upper bits of {@code uuid_short} are the server's id and the time of its start. */
    @Override
    public String serverIdentityQuery() {
        return "select concat(@@hostname, ' ', @@port, ' ', uuid_short() >> 24)";
    }

    @Override
    public String qualify(JdbcOperations jdbc, String table) {
        return "`"
                + Objects.requireNonNull(jdbc.queryForObject("select database()", String.class))
                        .replace("`", "``") + "`." + table;
    }

    /** A query of the table itself would begin the transaction, which then rejects {@code set transaction}. */
    @Override
    public boolean reachesTable(JdbcOperations jdbc, String table, String catalog) {
        int dot = table.lastIndexOf('.');
        return !jdbc.queryForList(
                        "select 1 from information_schema.tables where table_schema = ? and table_name = ?",
                        table.substring(0, dot).replaceAll("^`|`$", "").replace("``", "`"),
                        table.substring(dot + 1))
                .isEmpty();
    }

    @Override
    public String writeCountersQuery() {
        return "show session status where variable_name regexp '^Com_(insert|update|delete|replace|load)'";
    }
}
