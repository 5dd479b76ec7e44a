package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.ProcessId;
import io.coordination.causal.Inbox.Handling;
import io.coordination.causal.MessageId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@Timeout(120)
@ParameterizedClass
@StoreSource
class JdbcInboxTests {

    private static final String BOARD = "board";

    private final RealDatabase database;
    private final JdbcTemplate jdbc;
    private final PlatformTransactionManager transactions;
    private final String node = "box-" + UUID.randomUUID();
    private final ProcessId sender = new ProcessId("box-b", 17);
    private final JdbcInbox inbox;

    JdbcInboxTests(RealDatabase database) {
        this.database = database;
        this.jdbc = new JdbcTemplate(database.dataSource());
        this.transactions = new JdbcTransactionManager(database.dataSource());
        this.inbox = inboxOf(node);
    }

    @Test
    void duplicateMessagesAreHandledOnce() throws Exception {
        assertThat(inbox.handleOnce(BOARD, message(1), sale(1))).isTrue();
        assertThat(inbox.handleOnce(BOARD, message(1), sale(1))).isFalse();
        assertThat(inbox.handleOnce(BOARD, message(2), sale(2))).isTrue();
        assertThat(inbox.handleOnce(BOARD, message(1), sale(1))).isFalse();

        assertThat(sales()).containsExactly(1L, 2L);
    }

    @Test
    void restartedProcessContinuesFromLastMessage() throws Exception {
        inbox.handleOnce(BOARD, message(5), sale(5));

        JdbcInbox afterRestart = inboxOf(node);

        assertThat(afterRestart.handleOnce(BOARD, message(5), sale(5))).isFalse();
        assertThat(afterRestart.handleOnce(BOARD, message(6), sale(6))).isTrue();
        assertThat(sales()).containsExactly(5L, 6L);
    }

    @Test
    void failingHandlerRollsBackItsChangesAndTheRecord() throws Exception {
        IOException failure = new IOException("checked failure");

        assertThatThrownBy(() -> inbox.handleOnce(BOARD, message(1), () -> {
                    sale(1).run();
                    throw failure;
                }))
                .isSameAs(failure);
        assertThatThrownBy(() -> inbox.handleOnce(BOARD, message(1), () -> {
                    sale(1).run();
                    throw new IllegalStateException("unchecked failure");
                }))
                .hasMessage("unchecked failure");
        assertThat(sales()).isEmpty();

        assertThat(inbox.handleOnce(BOARD, message(1), sale(1))).isTrue();
        assertThat(sales()).containsExactly(1L);
    }

    @Test
    void handlerTransactionJoinsInboxTransaction() throws Exception {
        TransactionTemplate handlerTransaction = new TransactionTemplate(transactions);

        assertThatThrownBy(() -> inbox.handleOnce(BOARD, message(1), () -> {
                    handlerTransaction.executeWithoutResult(status -> sell(1));
                    throw new IllegalStateException("failure after the handler's own commit");
                }))
                .isInstanceOf(IllegalStateException.class);

        assertThat(sales()).isEmpty();
    }

    @Test
    void recordsAreSeparatePerSubscriberReceiverAndSender() throws Exception {
        inbox.handleOnce(BOARD, message(9), sale(9));

        assertThat(inbox.handleOnce("mailer", message(1), sale(1))).isTrue();
        assertThat(inboxOf(node + "2").handleOnce(BOARD, message(1), sale(2))).isTrue();
        assertThat(inbox.handleOnce(BOARD, new MessageId(new ProcessId("box-b", 18), 1), sale(3)))
                .isTrue();
        assertThat(inbox.handleOnce(BOARD, new MessageId(new ProcessId("box-c", 17), 1), sale(4)))
                .isTrue();
    }

    @Test
    void laterProcessWaitsForOutcomeOfEarlierOne() throws Exception {
        CountDownLatch handling = new CountDownLatch(1);
        CountDownLatch proceed = new CountDownLatch(1);
        AtomicInteger handledByLater = new AtomicInteger();
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            Future<Boolean> earlier = threads.submit(() -> inbox.handleOnce(BOARD, message(1), () -> {
                handling.countDown();
                proceed.await();
                sell(1);
            }));
            handling.await();
            Future<Boolean> later =
                    threads.submit(() -> inboxOf(node).handleOnce(BOARD, message(1), handledByLater::incrementAndGet));
            await().until(() -> later.isDone() || waitingStatements() > 0);
            assertThat(later).isNotDone();
            proceed.countDown();

            assertThat(earlier.get()).isTrue();
            assertThat(later.get()).isFalse();
        } finally {
            threads.shutdownNow();
        }
        assertThat(handledByLater).hasValue(0);
        assertThat(sales()).containsExactly(1L);
    }

    @Test
    void concurrentProcessesHandleEachMessageOnce() throws Exception {
        int processes = 4;
        ExecutorService threads = Executors.newFixedThreadPool(processes);
        List<Future<?>> futures = new ArrayList<>();
        try {
            for (int process = 0; process < processes; process++) {
                JdbcInbox processInbox = inboxOf(node);
                futures.add(threads.submit(() -> {
                    for (long number = 1; number <= 50; number++) {
                        processInbox.handleOnce(BOARD, message(number), sale(number));
                    }
                    return null;
                }));
            }
            for (Future<?> future : futures) {
                future.get();
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(sales())
                .containsExactlyElementsOf(LongStream.rangeClosed(1, 50).boxed().toList());
    }

    @Test
    void forgetDeletesTheSendersRecord() throws Exception {
        ProcessId other = new ProcessId("box-b", 18);
        inbox.handleOnce(BOARD, message(1), sale(1));
        inbox.handleOnce(BOARD, new MessageId(other, 1), sale(2));
        inboxOf(node + "2").handleOnce(BOARD, message(1), sale(3));

        inbox.forget(sender);

        assertThat(jdbc.queryForList("select sender from coordination_inbox where receiver = ?", String.class, node))
                .containsExactly("box-b/18");
        assertThat(jdbc.queryForList(
                        "select sender from coordination_inbox where receiver = ?", String.class, node + "2"))
                .containsExactly("box-b/17");
    }

    private int waitingStatements() {
        String sql = switch (database) {
            case H2 ->
                "select count(*) from information_schema.sessions where session_id <> session_id()"
                        + " and executing_statement like '%coordination_inbox%'";
            case POSTGRESQL -> "select count(*) from pg_locks where not granted";
            case MYSQL ->
                "select count from information_schema.innodb_metrics where name = 'lock_row_lock_current_waits'";
            case MARIADB ->
                "select variable_value from information_schema.global_status"
                        + " where variable_name = 'INNODB_ROW_LOCK_CURRENT_WAITS'";
        };
        return Objects.requireNonNull(jdbc.queryForObject(sql, Integer.class));
    }

    private JdbcInbox inboxOf(String receiver) {
        return new JdbcInbox(database.dataSource(), transactions, receiver);
    }

    private MessageId message(long number) {
        return new MessageId(sender, number);
    }

    private Handling sale(long number) {
        return () -> sell(number);
    }

    private void sell(long number) {
        jdbc.update("insert into sale (seat, token) values (?, ?)", node, number);
    }

    private List<Long> sales() {
        return jdbc.queryForList("select token from sale where seat = ? order by id", Long.class, node);
    }
}
