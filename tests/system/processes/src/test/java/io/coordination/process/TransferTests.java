package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Three processes make random transfers under the locks of both accounts, while they are paused and killed. */
@EnabledOnOs(OS.LINUX)
class TransferTests {
    private static final long OPENING_BALANCE = 1_000;
    private static final int BOOKINGS_AS_PROGRESS = 100;
    private static final Path LOGS = Path.of("target", "processes", "transfers");

    private final Map<String, Process> processes = new HashMap<>();
    private JdbcTemplate jdbc;

    @Test
    @Timeout(300)
    void theSumOfAllAccountsStays() throws Exception {
        Files.createDirectories(LOGS);
        try (Journal database = Store.POSTGRESQL.journal(LOGS.resolve("postgres.log"))) {
            jdbc = new JdbcTemplate(new DriverManagerDataSource(database.url()));
            createTables(database.url());
            try {
                for (String node : List.of("a", "b", "c")) {
                    start(node, database.url());
                }
                awaitProgress("a", "b", "c");
                pauseWhileItHoldsTwoAccounts("a");
                processes.get("b").destroyForcibly().waitFor();
                awaitProgress("a", "c");
                signal("c", "STOP");
                awaitProgress("a");
                signal("c", "CONT");
                awaitProgress("a", "c");
            } finally {
                for (Process process : processes.values()) {
                    process.destroyForcibly().waitFor();
                }
            }
            checkAccounts();
        }
    }

    /** Only the second account has a later holder, so the guard must check more than the first key. */
    private void pauseWhileItHoldsTwoAccounts(String node) throws IOException, InterruptedException {
        sendLine(node);
        await("it holds both accounts", () -> events().contains("holds"));
        signal(node, "STOP");
        String bookings = "select count(*) from booking where account = 1";
        long before = number(bookings);
        await("another process books on account 1", () -> number(bookings) > before);
        signal(node, "CONT");
        sendLine(node);
        await("it has tried its transfer", () -> events().size() == 2);
        assertThat(events()).containsExactlyInAnyOrder("holds", "refused");
    }

    private void checkAccounts() {
        System.out.println("transfers: " + number("select count(*) / 2 from booking"));
        assertThat(number("select sum(balance) from account")).isEqualTo(BankInstance.ACCOUNTS * OPENING_BALANCE);
        assertThat(jdbc.queryForList(
                        "select * from account a where balance <> ? + (select coalesce(sum(amount), 0) from booking where account = a.id)",
                        OPENING_BALANCE))
                .as("accounts that differ from their bookings")
                .isEmpty();
        assertThat(
                        jdbc.queryForList(
                                "select * from (select *, lag(token) over (partition by account order by id) as earlier from booking) b where token < earlier"))
                .as("bookings out of token order")
                .isEmpty();
    }

    private void createTables(String url) {
        Product.today(List.of()).createTables(url);
        jdbc.execute("create table account (id int primary key, balance bigint not null)");
        jdbc.execute(
                "create table booking (id bigint generated always as identity, account int, amount int, token bigint, node text)");
        jdbc.execute("create table event (name text)");
        jdbc.update(
                "insert into account select id, ? from generate_series(0, ?) id",
                OPENING_BALANCE,
                BankInstance.ACCOUNTS - 1);
    }

    private void start(String node, String url) throws IOException {
        List<String> arguments = List.of(
                "--coordination.node-id=" + node,
                "--coordination.store=jdbc",
                "--coordination.peers.enabled=false",
                "--coordination.locks.lease=" + Cluster.LEASE,
                "--spring.datasource.hikari.maximum-pool-size=5",
                "--spring.datasource.url=" + url);
        processes.put(node, Jvm.start(BankInstance.class, arguments, LOGS.resolve(node + ".log")));
    }

    private void awaitProgress(String... nodes) {
        long last = number("select coalesce(max(id), 0) from booking");
        for (String node : nodes) {
            await(
                    node + " makes transfers",
                    () -> number("select count(*) from booking where id > ? and node = ?", last, node)
                            >= BOOKINGS_AS_PROGRESS);
        }
    }

    private void sendLine(String node) throws IOException {
        OutputStream input = processes.get(node).getOutputStream();
        input.write('\n');
        input.flush();
    }

    private void signal(String node, String signal) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder(
                                "sh",
                                "-c",
                                "kill -" + signal + " " + processes.get(node).pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    private List<String> events() {
        return jdbc.queryForList("select name from event", String.class);
    }

    private long number(String query, Object... arguments) {
        return Objects.requireNonNull(jdbc.queryForObject(query, Long.class, arguments));
    }

    private static void await(String event, Callable<Boolean> condition) {
        Awaitility.await(event).atMost(Duration.ofSeconds(90)).until(condition);
    }
}
