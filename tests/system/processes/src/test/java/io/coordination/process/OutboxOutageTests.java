package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Publishing;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.jdbc.InboxTable;
import io.coordination.jdbc.JdbcInbox;
import io.coordination.jdbc.JdbcOutbox;
import io.coordination.jdbc.OutboxTable;
import io.coordination.jdbc.SpringTransactions;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.message.PlainPayloadCodec;
import io.coordination.test.network.Wire;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests a database connection that breaks while durable messages are published, possibly in the middle of a commit. */
class OutboxOutageTests {

    private static final int SALES_PER_PHASE = 200;

    private final List<Integer> handled = new CopyOnWriteArrayList<>();
    private int saleCounter;

    @Test
    @Timeout(300)
    void everyCommittedMessageIsHandledOnce() throws Exception {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.start();
                Wire wire = new Wire(0, postgres.getPort());
                HikariDataSource pool = new HikariDataSource();
                HikariDataSource directPool = new HikariDataSource();
                DistributedLockManager locks = DistributedLockManager.inThisJvm()) {
            directPool.setDataSource(postgres.getPostgresDatabase());
            new ResourceDatabasePopulator(
                            new ClassPathResource(OutboxTable.SCRIPT), new ClassPathResource(InboxTable.SCRIPT))
                    .execute(directPool);
            new JdbcTemplate(directPool).execute("alter table coordination_outbox add column headers text");
            JdbcTemplate jdbc = new JdbcTemplate(directPool);
            jdbc.execute("create table sold (number int not null)");
            pool.setJdbcUrl("jdbc:postgresql://localhost:" + wire.port() + "/postgres?user=postgres");
            pool.setConnectionTimeout(500);

            try (CrossInstanceSynchronizer synchronizer = startInstance(1, pool, directPool, locks)) {
                sell(synchronizer, pool, SALES_PER_PHASE, 0);
                wire.cut();
                sell(synchronizer, pool, 0, 3);
                wire.heal();
                sell(synchronizer, pool, SALES_PER_PHASE, 0);
            }
            try (CrossInstanceSynchronizer restarted = startInstance(2, pool, directPool, locks)) {
                List<Integer> sold = jdbc.queryForList("select number from sold order by number", Integer.class);
                assertThat(sold).hasSizeGreaterThanOrEqualTo(2 * SALES_PER_PHASE);
                Awaitility.await(restarted + " sends the remaining messages")
                        .atMost(Duration.ofSeconds(60))
                        .until(() -> jdbc.queryForList("select id from coordination_outbox")
                                .isEmpty());
                assertThat(handled).containsExactlyInAnyOrderElementsOf(sold);
            }
        }
    }

    /** Sells until the given numbers of transactions have committed and failed. */
    private void sell(CrossInstanceSynchronizer synchronizer, DataSource pool, int minCommits, int minFailures) {
        TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(pool));
        JdbcTemplate jdbc = new JdbcTemplate(pool);
        int commits = 0;
        int failures = 0;
        while (commits < minCommits || failures < minFailures) {
            int sale = ++saleCounter;
            try {
                transaction.executeWithoutResult(status -> {
                    jdbc.update("insert into sold (number) values (?)", sale);
                    synchronizer.publish("sales", String.valueOf(sale));
                });
                commits++;
            } catch (DataAccessException | TransactionException failure) {
                failures++;
            }
        }
    }

    private CrossInstanceSynchronizer startInstance(
            long incarnation, DataSource outbox, DataSource inbox, DistributedLockManager locks) {
        CrossInstanceSynchronizer synchronizer = new SynchronizerBuilder(
                        new ProcessId("box-a", incarnation), new PlainPayloadCodec())
                .publishing(Map.of("sales", Publishing.DURABLE), new SpringTransactions())
                .outbox(new JdbcOutbox(outbox, new OutboxTable(OutboxTable.DEFAULT_NAME, "")), locks)
                .build();
        synchronizer.subscribe(
                Subscriber.of("sales", String.class, message -> handled.add(Integer.valueOf(message.payload())))
                        .withOptions(SubscriberOptions.defaults()
                                .withInbox(new JdbcInbox(inbox, new JdbcTransactionManager(inbox), "box-a"))));
        synchronizer.start();
        return synchronizer;
    }
}
