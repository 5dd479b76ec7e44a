package io.coordination.spring.internal.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Tests that the transaction that records a message is the one that the listener's method declares. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class ListenerTransactionTests {

    private static final String[] TOPICS = {
        "coordination.messages.topics.sales.publish=durable",
        "coordination.messages.topics.sales.first-backoff=1ms",
        "coordination.messages.topics.sales.attempts=100",
        "coordination.messages.topics.news.first-backoff=1ms",
        "coordination.messages.topics.news.attempts=100"
    };

    static class Declined extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @TestConfiguration(proxyBeanMethods = false)
    static class Managers {
        @Bean
        JdbcTransactionManager sameDatabase(DataSource dataSource) {
            return new JdbcTransactionManager(dataSource);
        }

        @Bean
        JdbcTransactionManager otherDatabase() {
            return new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:other"));
        }
    }

    @Transactional(
            transactionManager = "sameDatabase",
            isolation = Isolation.SERIALIZABLE,
            timeout = 77,
            noRollbackFor = Declined.class)
    static class Listeners {
        private final JdbcTemplate jdbc;
        private final List<String> calls = new CopyOnWriteArrayList<>();

        Listeners(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @CausalListener(topic = "sales", name = "shared", oncePerApplication = true)
        public void oncePerApplication(String sale) throws IOException {
            handle("shared", 1, sale);
        }

        @CausalListener(topic = "sales", name = "own", exactlyOnce = true)
        public void exactlyOnce(String sale) throws IOException {
            handle("own", 2, sale);
        }

        @CausalListener(topic = "news", name = "not-durable", exactlyOnce = true)
        public void exactlyOnceWithoutLog(String sale) throws IOException {
            handle("not-durable", 3, sale);
        }

        private void handle(String listener, long account, String sale) throws IOException {
            ConnectionHolder holder = (ConnectionHolder) Objects.requireNonNull(
                    TransactionSynchronizationManager.getResource(Objects.requireNonNull(jdbc.getDataSource())));
            String call = String.join(
                    ", ",
                    listener,
                    sale,
                    jdbc.queryForObject("show transaction_isolation", String.class),
                    holder.hasTimeout() ? "timeout" : "no timeout");
            boolean isFirst = !calls.contains(call);
            calls.add(call);
            jdbc.update("update account set balance = balance + 1 where id = ?", account);
            if (sale.equals("declined")) {
                throw new Declined();
            }
            if (sale.equals("unreadable") && isFirst) {
                throw new IOException("no rule names this exception");
            }
        }

        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public List<String> calls() {
            return calls;
        }
    }

    static class ImpossibleListeners {
        @CausalListener(topic = "sales", name = "elsewhere", oncePerApplication = true)
        @Transactional("otherDatabase")
        public void inOtherDatabase(String sale) {}

        @CausalListener(topic = "sales", name = "apart", exactlyOnce = true)
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void inNewTransaction(String sale) {}

        @CausalListener(topic = "sales", name = "reader", oncePerApplication = true)
        @Transactional(readOnly = true)
        public void readOnly(String sale) {}
    }

    @Test
    void isolationTimeoutAndRollbackRulesApply() {
        try (Shop shop = Shop.start(
                Server.POSTGRESQL.createDatabase(), Access.JDBC, List.of(Listeners.class, Managers.class), TOPICS)) {
            AtomicInteger commitsOfNamedManager = new AtomicInteger();
            shop.bean("sameDatabase", JdbcTransactionManager.class).addListener(new TransactionExecutionListener() {
                @Override
                public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
                    commitsOfNamedManager.incrementAndGet();
                }
            });
            shop.outside.update("insert into account (id) values (1), (2), (3)");
            for (String sale : List.of("declined", "unreadable", "paid")) {
                for (String topic : List.of("sales", "news")) {
                    Object unused = shop.bean(CrossInstanceSynchronizer.class).publish(topic, sale);
                }
            }

            Shop.await(() -> !shop.hasRow("account where balance < 3") && commitsOfNamedManager.get() >= 9);

            List<String> calls = shop.bean(Listeners.class).calls();
            assertThat(calls).allSatisfy(call -> assertThat(call).endsWith("serializable, timeout"));
            for (String listener : List.of("shared", "own", "not-durable")) {
                assertThat(calls)
                        .filteredOn(call -> call.startsWith(listener + ", unreadable"))
                        .hasSizeGreaterThan(1);
                assertThat(calls).anyMatch(call -> call.startsWith(listener + ", paid"));
            }
            assertThat(shop.outside.queryForList("select balance from account", Integer.class))
                    .containsOnly(3);
        }
    }

    @Test
    void impossibleDeclarationFailsTheStart() {
        DataSource database = Server.POSTGRESQL.createDatabase();
        List<Class<?>> beans = List.of(ImpossibleListeners.class, Managers.class);
        String[] reasons = {"does not use the DataSource", "its propagation keeps it out", "cannot be read-only"};

        assertThatException()
                .isThrownBy(() -> Shop.start(database, Access.JDBC, beans, TOPICS[0]))
                .withMessageContainingAll(reasons);
    }

    static class Accounts {
        @Transactional
        public void debit() {
            throw new Declined();
        }
    }

    static class CatchingListeners {
        private final Accounts accounts;

        CatchingListeners(Accounts accounts) {
            this.accounts = accounts;
        }

        @CausalListener(topic = "sales", name = "debits", oncePerApplication = true)
        public void debit(String sale) {
            assertThatException().isThrownBy(accounts::debit);
        }

        @CausalListener(topic = "sales", name = "audits", oncePerApplication = true)
        public void audit(String sale) {
            throw new UnexpectedRollbackException("Another transaction was rolled back.");
        }
    }

    @Test
    void caughtExceptionOfATransactionalServiceIsExplained(CapturedOutput output) {
        try (Shop shop = Shop.start(
                Server.POSTGRESQL.createDatabase(), Access.JDBC, List.of(Accounts.class, CatchingListeners.class))) {
            Object unused = shop.bean(CrossInstanceSynchronizer.class).publish("sales", "piano");
            Shop.await(() ->
                    output.getAll().contains("debits failed") && output.getAll().contains("audits failed"));
            assertThat(output)
                    .containsPattern("WARN.*debits failed.*name it in noRollbackFor")
                    .containsPattern("WARN.*audits failed.*Another transaction was rolled back");
        }
    }
}
