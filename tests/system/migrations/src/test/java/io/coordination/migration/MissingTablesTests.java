package io.coordination.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coordination.ProcessId;
import io.coordination.causal.Inbox;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.channel.Body;
import io.coordination.discovery.Mailbox.Packet;
import io.coordination.discovery.Registry;
import io.coordination.durable.DurableListeners;
import io.coordination.jdbc.JdbcJobStore;
import io.coordination.jdbc.JobTable;
import io.coordination.jdbc.MailboxTable;
import io.coordination.jdbc.TableMailbox;
import io.coordination.journal.DurableOperationException;
import io.coordination.state.SharedStateStore;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;

/** Verifies that each feature reports which table is missing, and which script creates it on this database. */
@ExtendWith(OutputCaptureExtension.class)
class MissingTablesTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final String[] CUSTOM_TABLE_NAMES = {
        "coordination.jdbc.lock-table=shop_lock",
        "coordination.jdbc.fence-table=shop_fence",
        "coordination.jdbc.inbox-table=shop_inbox",
        "coordination.jdbc.state-table=shop_state",
        "coordination.jdbc.outbox-table=shop_outbox",
        "coordination.jdbc.mailbox-table=shop_mailbox",
        "coordination.jdbc.job-table=shop_job",
        "coordination.operations.durable.table=shop_operation"
    };

    /**
     * A call that uses a table.
     *
     * @param table the table name without the prefix
     */
    private record TableUsage(String feature, String table, String column, ThrowingCallable call) {}

    private static List<TableUsage> listTableUsages(
            ConfigurableApplicationContext context, Database database, String prefix) {
        Shop shop = context.getBean(Shop.class);
        Inbox inbox = context.getBean(Inbox.class);
        MessageId message = new MessageId(new ProcessId("box", 1), 1);
        // Create these directly, because the application's beans would use notifications on PostgreSQL and fall back to
        // memory for a minute
        var mailbox = new TableMailbox(database.dataSource(), new MailboxTable(prefix + "mailbox"), TIMEOUT);
        var jobs = new JdbcJobStore(database.dataSource(), new JobTable(prefix + "job", ""), TIMEOUT);
        return List.of(
                new TableUsage("locks", "lock", "lease_until", shop::reserve),
                new TableUsage("discovery", "lock", "lease_until", context.getBean(Registry.class)::list),
                new TableUsage("fencing", "fence", "token", shop::write),
                new TableUsage(
                        "states",
                        "state",
                        "stamp",
                        () -> context.getBean(SharedStateStore.class).load("order", "1")),
                new TableUsage("inbox", "inbox", "last_number", () -> inbox.handleOnce("board", message, () -> {})),
                new TableUsage("inbox senders", "inbox", "sender", inbox::senders),
                new TableUsage(
                        "outbox",
                        "outbox",
                        "topic",
                        () -> context.getBean(Outbox.class).add(message.sender(), "sales", Body.of(new byte[1]))),
                new TableUsage("durable topics", "outbox_log", "payload", shop::sell),
                new TableUsage(
                        "listeners", "outbox_cursor", "seen_at", context.getBean(DurableListeners.class)::backlogs),
                new TableUsage(
                        "mailbox", "mailbox", "packet", () -> mailbox.send(List.of(new Packet("other", "text")))),
                new TableUsage("intents", "operation", "arguments", shop::charge),
                new TableUsage("verdicts", "operation_end", "outcome", shop::charge),
                new TableUsage("jobs", "job", "state", () -> jobs.read(List.of("invoices"))));
    }

    @ParameterizedTest
    @CsvSource({"H2, coordination_", "POSTGRESQL, shop_", "MARIADB, coordination_", "MYSQL, shop_"})
    void missingTableOrColumnIsReportedWithAdvice(Server server, String prefix) {
        Database database = createDatabaseWithTables(server, prefix);
        try (ConfigurableApplicationContext context = start(database, prefix)) {
            for (TableUsage usage : listTableUsages(context, database, prefix)) {
                assertMissingTableIsReported(database, prefix, usage);
                assertMissingColumnIsReported(database, prefix, usage);
            }
        }
    }

    private static void assertMissingTableIsReported(Database database, String prefix, TableUsage usage) {
        String table = prefix + usage.table();
        database.jdbc().execute("alter table " + table + " rename to away");
        Throwable failure = catchFailure(usage);
        database.jdbc().execute("alter table away rename to " + table);

        assertThat(failure)
                .as(usage.feature())
                .message()
                .contains(expectedAdvice(database.server(), prefix, usage.table()));
    }

    private static void assertMissingColumnIsReported(Database database, String prefix, TableUsage usage) {
        String rename = "alter table " + prefix + usage.table() + " rename column ";
        database.jdbc().execute(rename + usage.column() + " to away");
        Throwable failure = catchFailure(usage);
        database.jdbc().execute(rename + "away to " + usage.column());

        assertThat(failure)
                .as(usage.feature())
                .message()
                .contains(
                        prefix + usage.table(),
                        "lacks a column",
                        database.server().allTablesScript())
                .containsIgnoringCase(usage.column())
                .doesNotContain("Create it", "initialize-schema");
    }

    /**
     * Returns the failure of the call. For a durable operation, returns the cause, because the exception itself only
     * reports the outcome.
     */
    private static Throwable catchFailure(TableUsage usage) {
        Throwable failure = catchThrowable(usage.call());
        return failure instanceof DurableOperationException ? failure.getCause() : failure;
    }

    @ParameterizedTest
    @CsvSource({
        "H2, coordination_, lock",
        "POSTGRESQL, shop_, lock",
        "MARIADB, coordination_, outbox",
        "MYSQL, shop_, outbox",
        "POSTGRESQL, coordination_, outbox_key",
        "MARIADB, shop_, outbox_dead_letter",
        "MYSQL, coordination_, operation_owner",
        "H2, shop_, operation_lock"
    })
    void startupFailsWithoutRequiredTable(Server server, String prefix, String table) {
        Database database = createDatabaseWithTables(server, prefix);
        database.jdbc().execute("drop table " + prefix + table);

        Throwable failure = catchThrowable(() -> start(database, prefix).close());

        assertThat(NestedExceptionUtils.getMostSpecificCause(failure))
                .message()
                .contains(expectedAdvice(server, prefix, table));
    }

    @Test
    void errorNamesScriptWhenCreatePrivilegeIsMissing() {
        Database database = Server.POSTGRESQL.createEmptyDatabase();
        database.jdbc().execute("revoke create on schema public from public; create role guest login");
        Database asGuest = new Database(Server.POSTGRESQL, database.url().replace("user=postgres", "user=guest"));

        assertThat(catchThrowable(
                        () -> Shop.start(asGuest, List.of(Shop.class), "coordination.jdbc.initialize-schema=always")))
                .message()
                .contains("could not be created. Create it with " + Server.POSTGRESQL.allTablesScript());
    }

    /** Returns the parts around the hint about other schemas, which the databases of other tests can cause. */
    private static String[] expectedAdvice(Server server, String prefix, String table) {
        String baseName = table.split("_")[0];
        return new String[] {
            "table " + prefix + table + " is missing. ",
            "Create it with " + server.allTablesScript()
                    + " from the jar of the starter. "
                    + (prefix.equals("shop_")
                            ? "Replace coordination_" + baseName + " with shop_" + baseName + " in"
                            : "Or set")
        };
    }

    private static Database createDatabaseWithTables(Server server, String prefix) {
        return server.createEmptyDatabase()
                .runScript(server.allTablesScript(), sql -> sql.replace("coordination_", prefix));
    }

    private static ConfigurableApplicationContext start(Database database, String prefix) {
        return Shop.start(database, List.of(Shop.class), prefix.equals("shop_") ? CUSTOM_TABLE_NAMES : new String[0]);
    }
}
