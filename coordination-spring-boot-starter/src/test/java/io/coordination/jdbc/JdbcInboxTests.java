package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.ProcessId;
import io.coordination.causal.Inbox;
import io.coordination.causal.MessageId;
import io.coordination.support.contract.InboxContract;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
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
@Tag("integration")
class JdbcInboxTests extends InboxContract {

    private static final String SUBSCRIBER = "board";

    private final RealDatabase database;
    private final JdbcTemplate jdbc;
    private final PlatformTransactionManager transactionManager;
    private final String node = "box-" + UUID.randomUUID();
    private final ProcessId sender = new ProcessId("box-b", 17);
    private final Inbox inbox;

    JdbcInboxTests(RealDatabase database) {
        this.database = database;
        this.jdbc = new JdbcTemplate(database.dataSource());
        this.transactionManager = new JdbcTransactionManager(database.dataSource());
        this.inbox = inbox("a");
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
                    () -> inbox("a").handleOnce(SUBSCRIBER, message(1), handledByLater::incrementAndGet));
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

    @Override
    protected Inbox inbox(String receiver) {
        return new JdbcInbox(database.dataSource(), transactionManager, node + receiver);
    }

    private MessageId message(long number) {
        return new MessageId(sender, number);
    }

    @Override
    protected void sell(long number) {
        jdbc.update("insert into sale (seat, token) values (?, ?)", node, number);
    }

    @Override
    protected List<Long> sales() {
        return jdbc.queryForList("select token from sale where seat = ? order by id", Long.class, node);
    }
}
