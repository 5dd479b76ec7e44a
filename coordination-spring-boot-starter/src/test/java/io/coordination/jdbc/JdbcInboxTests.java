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

    private static final String SUBSCRIBER = "board";

    private final RealDatabase database;
    private final JdbcTemplate jdbc;
    private final PlatformTransactionManager transactionManager;
    private final String node = "box-" + UUID.randomUUID();
    private final ProcessId sender = new ProcessId("box-b", 17);
    private final JdbcInbox inbox;

    JdbcInboxTests(RealDatabase database) {
        this.database = database;
        this.jdbc = new JdbcTemplate(database.dataSource());
        this.transactionManager = new JdbcTransactionManager(database.dataSource());
        this.inbox = createInbox(node);
    }

    @Test
    void duplicateMessagesAreHandledOnce() throws Exception {
        assertThat(inbox.handleOnce(SUBSCRIBER, message(1), saleHandler(1))).isTrue();
        assertThat(inbox.handleOnce(SUBSCRIBER, message(1), saleHandler(1))).isFalse();
        assertThat(inbox.handleOnce(SUBSCRIBER, message(2), saleHandler(2))).isTrue();
        assertThat(inbox.handleOnce(SUBSCRIBER, message(1), saleHandler(1))).isFalse();

        assertThat(sales()).containsExactly(1L, 2L);
    }

    @Test
    void restartedProcessContinuesFromLastMessage() throws Exception {
        inbox.handleOnce(SUBSCRIBER, message(5), saleHandler(5));

        JdbcInbox afterRestart = createInbox(node);

        assertThat(afterRestart.handleOnce(SUBSCRIBER, message(5), saleHandler(5)))
                .isFalse();
        assertThat(afterRestart.handleOnce(SUBSCRIBER, message(6), saleHandler(6)))
                .isTrue();
        assertThat(sales()).containsExactly(5L, 6L);
    }

    @Test
    void failingHandlerRollsBackItsChangesAndTheRecord() throws Exception {
        IOException failure = new IOException("checked failure");

        assertThatThrownBy(() -> inbox.handleOnce(SUBSCRIBER, message(1), () -> {
                    saleHandler(1).run();
                    throw failure;
                }))
                .isSameAs(failure);
        assertThatThrownBy(() -> inbox.handleOnce(SUBSCRIBER, message(1), () -> {
                    saleHandler(1).run();
                    throw new IllegalStateException("unchecked failure");
                }))
                .hasMessage("unchecked failure");
        assertThat(sales()).isEmpty();

        assertThat(inbox.handleOnce(SUBSCRIBER, message(1), saleHandler(1))).isTrue();
        assertThat(sales()).containsExactly(1L);
    }

    @Test
    void handlerTransactionJoinsInboxTransaction() throws Exception {
        TransactionTemplate handlerTransaction = new TransactionTemplate(transactionManager);

        assertThatThrownBy(() -> inbox.handleOnce(SUBSCRIBER, message(1), () -> {
                    handlerTransaction.executeWithoutResult(status -> sell(1));
                    throw new IllegalStateException("failure after the handler's own commit");
                }))
                .isInstanceOf(IllegalStateException.class);

        assertThat(sales()).isEmpty();
    }

    @Test
    void recordsAreSeparatePerSubscriberReceiverAndSender() throws Exception {
        inbox.handleOnce(SUBSCRIBER, message(9), saleHandler(9));

        assertThat(inbox.handleOnce("mailer", message(1), saleHandler(1))).isTrue();
        assertThat(createInbox(node + "2").handleOnce(SUBSCRIBER, message(1), saleHandler(2)))
                .isTrue();
        assertThat(inbox.handleOnce(SUBSCRIBER, new MessageId(new ProcessId("box-b", 18), 1), saleHandler(3)))
                .isTrue();
        assertThat(inbox.handleOnce(SUBSCRIBER, new MessageId(new ProcessId("box-c", 17), 1), saleHandler(4)))
                .isTrue();
    }

    @Test
    void concurrentDuplicateWaitsForFirstHandlerToCommit() throws Exception {
        CountDownLatch handlerStarted = new CountDownLatch(1);
        CountDownLatch proceed = new CountDownLatch(1);
        AtomicInteger handledByLater = new AtomicInteger();
        ExecutorService executor = Executors.newFixedThreadPool(2);
        try {
            Future<Boolean> earlier = executor.submit(() -> inbox.handleOnce(SUBSCRIBER, message(1), () -> {
                handlerStarted.countDown();
                proceed.await();
                sell(1);
            }));
            handlerStarted.await();
            Future<Boolean> later = executor.submit(
                    () -> createInbox(node).handleOnce(SUBSCRIBER, message(1), handledByLater::incrementAndGet));
            await().until(() -> later.isDone() || countWaitingStatements() > 0);
            assertThat(later).isNotDone();
            proceed.countDown();

            assertThat(earlier.get()).isTrue();
            assertThat(later.get()).isFalse();
        } finally {
            executor.shutdownNow();
        }
        assertThat(handledByLater).hasValue(0);
        assertThat(sales()).containsExactly(1L);
    }

    @Test
    void concurrentProcessesHandleEachMessageOnce() throws Exception {
        int processes = 4;
        ExecutorService executor = Executors.newFixedThreadPool(processes);
        List<Future<?>> futures = new ArrayList<>();
        try {
            for (int process = 0; process < processes; process++) {
                JdbcInbox processInbox = createInbox(node);
                futures.add(executor.submit(() -> {
                    for (long number = 1; number <= 50; number++) {
                        processInbox.handleOnce(SUBSCRIBER, message(number), saleHandler(number));
                    }
                    return null;
                }));
            }
            for (Future<?> future : futures) {
                future.get();
            }
        } finally {
            executor.shutdownNow();
        }
        assertThat(sales())
                .containsExactlyElementsOf(LongStream.rangeClosed(1, 50).boxed().toList());
    }

    @Test
    void forgetDeletesTheSendersRecord() throws Exception {
        ProcessId other = new ProcessId("box-b", 18);
        inbox.handleOnce(SUBSCRIBER, message(1), saleHandler(1));
        inbox.handleOnce(SUBSCRIBER, new MessageId(other, 1), saleHandler(2));
        createInbox(node + "2").handleOnce(SUBSCRIBER, message(1), saleHandler(3));

        inbox.forget(sender);

        assertThat(jdbc.queryForList("select sender from coordination_inbox where receiver = ?", String.class, node))
                .containsExactly("box-b/18");
        assertThat(jdbc.queryForList(
                        "select sender from coordination_inbox where receiver = ?", String.class, node + "2"))
                .containsExactly("box-b/17");
    }

    private int countWaitingStatements() {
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

    private JdbcInbox createInbox(String receiver) {
        return new JdbcInbox(database.dataSource(), transactionManager, receiver);
    }

    private MessageId message(long number) {
        return new MessageId(sender, number);
    }

    private Handling saleHandler(long number) {
        return () -> sell(number);
    }

    private void sell(long number) {
        jdbc.update("insert into sale (seat, token) values (?, ?)", node, number);
    }

    private List<Long> sales() {
        return jdbc.queryForList("select token from sale where seat = ? order by id", Long.class, node);
    }
}
