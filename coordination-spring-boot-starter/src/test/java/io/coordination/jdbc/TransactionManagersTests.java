package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.atomikos.icatch.jta.UserTransactionManager;
import com.atomikos.jdbc.AtomikosDataSourceBean;
import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.Publishing;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.spring.message.PlainPayloadCodec;
import io.coordination.state.SharedStates;
import io.coordination.state.StateManagers;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests with transactions started by the JPA and JTA transaction managers. */
@ParameterizedClass
@EnumSource
@Tag("integration")
class TransactionManagersTests {

    /** The transaction managers under test. */
    enum ManagerType {
        JPA {
            @Override
            PlatformTransactionManager create(DataSource dataSource) {
                LocalContainerEntityManagerFactoryBean entityManagerFactory =
                        new LocalContainerEntityManagerFactoryBean();
                entityManagerFactory.setDataSource(dataSource);
                entityManagerFactory.setPackagesToScan(getClass().getPackageName());
                entityManagerFactory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
                entityManagerFactory.afterPropertiesSet();
                JpaTransactionManager manager = new JpaTransactionManager(entityManagerFactory.getObject());
                manager.afterPropertiesSet();
                manager.addListener(new EndedTransactions());
                return manager;
            }
        },
        JTA {
            @Override
            DataSource dataSource() {
                AtomikosDataSourceBean pool = new AtomikosDataSourceBean();
                pool.setUniqueResourceName("jta");
                pool.setXaDataSource((JdbcDataSource) RealDatabase.H2.unpooledDataSource());
                pool.setMaxPoolSize(5);
                return pool;
            }

            @Override
            PlatformTransactionManager create(DataSource dataSource) {
                UserTransactionManager jta = new UserTransactionManager();
                JtaTransactionManager manager = new JtaTransactionManager(jta, jta);
                manager.addListener(new EndedTransactions());
                return manager;
            }
        };

        DataSource dataSource() {
            return RealDatabase.H2.dataSource();
        }

        abstract PlatformTransactionManager create(DataSource dataSource);
    }

    private final String key = UUID.randomUUID().toString();
    private final StateManagers managers = StateManagers.create();
    private final DataSource dataSource;
    private final JdbcFencingGuard guard;
    private final TransactionTemplate transaction;

    TransactionManagersTests(ManagerType managerType) {
        RealDatabase.runScript(RealDatabase.H2.dataSource(), StateTable.SCRIPT, sql -> sql);
        dataSource = managerType.dataSource();
        guard = new JdbcFencingGuard(dataSource);
        transaction = new TransactionTemplate(managerType.create(dataSource));
    }

    @AfterEach
    void close() {
        managers.close();
        if (dataSource instanceof AtomikosDataSourceBean atomikosPool) {
            atomikosPool.close();
        }
    }

    @Test
    void writesCommitAndRollBackWithTransaction() {
        transaction.executeWithoutResult(status -> {
            checkTokenAndPay();
            status.setRollbackOnly();
        });
        assertThat(countRows()).isZero();

        transaction.executeWithoutResult(status -> checkTokenAndPay());
        assertThat(countRows()).isEqualTo(2);
    }

    @Test
    void oncePerApplicationListenerCommitsAtomically() {
        List<String> orders = DurableInstances.orders(6, 2);
        try (DurableInstances instances =
                new DurableInstances(RealDatabase.H2, dataSource, transaction.getTransactionManager())) {
            instances.publishOrders(
                    instances.start("a", DurableInstances.oncePerApplicationSubscriber("shipping", message -> {
                        instances.ship(message.payload());
                        if (message.attempt() == 1) {
                            throw new IllegalStateException("The carrier is not responding.");
                        }
                    })),
                    orders);

            instances.awaitEmptyTables();
            assertThat(instances.queryShipments()).containsExactlyInAnyOrderElementsOf(orders);
        }
    }

    @Test
    void afterCommitGuardCheckFailsButStateChangeCommits() {
        transaction.executeWithoutResult(status ->
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        assertThatIllegalStateException().isThrownBy(TransactionManagersTests.this::checkToken);
                        pay();
                    }
                }));
        assertThat(countRows()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(
            value = Publishing.class,
            names = {"AFTER_COMMIT", "DURABLE"})
    void messagesAreSentAfterCommit(Publishing publishing) throws Exception {
        RealDatabase.runScript(RealDatabase.H2.dataSource(), OutboxTable.SCRIPT, sql -> sql);
        List<String> handled = new CopyOnWriteArrayList<>();
        try (DistributedLockManager locks = DistributedLockManager.inThisJvm();
                CrossInstanceSynchronizer messages = new SynchronizerBuilder(
                                new ProcessId("box-a", 1), new PlainPayloadCodec())
                        .publishing(Map.of("sales", publishing), new SpringTransactions())
                        .outbox(new JdbcOutbox(dataSource, new OutboxTable(OutboxTable.DEFAULT_NAME, key)), locks)
                        .build()) {
            messages.subscribe(Subscriber.of("sales", String.class, message -> handled.add(message.payload())));
            messages.start();
            PublishOptions untilHandled = PublishOptions.defaults().withGuarantee(Guarantee.HANDLED);

            transaction.executeWithoutResult(status -> {
                messages.publish("sales", "undone");
                status.setRollbackOnly();
            });
            Objects.requireNonNull(transaction.execute(status -> messages.publish("sales", "done", untilHandled)))
                    .toCompletableFuture()
                    .get();
        }
        assertThat(handled).containsExactly("done");
    }

    @Test
    void operationRollbackRunsInSeparateTransaction() {
        try (AtomicOperationExecutor operations = new OperationExecutorBuilder()
                .surroundings(new SpringTransactions())
                .build()) {
            Operation<Boolean> charge = Operation.<Boolean>of("charge", context -> {
                        throw new IllegalStateException("declined");
                    })
                    .withRollback(context -> transaction.executeWithoutResult(rollbackStatus -> checkTokenAndPay()));
            assertThatIllegalStateException()
                    .isThrownBy(() -> transaction.executeWithoutResult(status -> {
                        try {
                            assertThat(operations.execute(charge)).isNull();
                        } catch (InterruptedException e) {
                            throw new AssertionError(e);
                        }
                    }));
        }
        assertThat(countRows()).isEqualTo(2);
    }

    private void checkTokenAndPay() {
        checkToken();
        pay();
    }

    private void checkToken() {
        guard.check(Resource.of("seat", key), new FencingToken(7));
    }

    private void pay() {
        try {
            new SharedStates(managers, new JdbcStateStore(dataSource))
                    .of(CallersTransactionTests.ORDER, key)
                    .fire("pay")
                    .orThrow();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private int countRows() {
        Integer count = new JdbcTemplate(dataSource)
                .queryForObject(
                        "select (select count(*) from coordination_fence where lock_key = ?)"
                                + " + (select count(*) from coordination_state where state_key = ?)",
                        Integer.class,
                        key,
                        key);
        return count == null ? 0 : count;
    }
}
