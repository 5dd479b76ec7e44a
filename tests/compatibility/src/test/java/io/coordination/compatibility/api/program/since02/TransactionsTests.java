package io.coordination.compatibility.api.program.since02;

import static io.coordination.compatibility.api.program.since02.Shop.TIMEOUT;
import static io.coordination.compatibility.api.program.since02.Shop.awaitWithTimeout;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.Transactions;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessageRefusedException;
import io.coordination.causal.Outbox;
import io.coordination.causal.PayloadCodec;
import io.coordination.causal.Publishing;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.channel.Body;
import io.coordination.jdbc.JdbcOutbox;
import io.coordination.jdbc.OutboxTable;
import io.coordination.jdbc.SpringTransactions;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.RollbackReport;
import io.coordination.spring.message.JsonPayloadCodec;
import io.coordination.spring.message.PlainPayloadCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/** Tests messages and operations that depend on the outcome of the caller's transaction. */
class TransactionsTests {

    private static final ProcessId SELF = new ProcessId("shop-a", 1);

    private final EmbeddedDatabase database = new EmbeddedDatabaseBuilder()
            .setType(EmbeddedDatabaseType.H2)
            .generateUniqueName(true)
            .addScripts(OutboxTable.SCRIPT)
            .build();
    private final TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(database));
    private final OutboxTable table = new OutboxTable(OutboxTable.DEFAULT_NAME, "shop");
    private final Outbox outbox = new JdbcOutbox(database, new OutboxTable(table.name(), table.application()));
    private final List<String> log = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        database.shutdown();
    }

    @Test
    void messagesAreSentOnCommitAndDeadLettersAreKept() {
        KeptDeadLetters keptDeadLetters = new KeptDeadLetters(10);
        try (DistributedLockManager locks =
                        new LockManagerBuilder().process(SELF).build();
                CrossInstanceSynchronizer synchronizer = new SynchronizerBuilder(SELF, new PlainPayloadCodec())
                        .publishing(
                                Map.of(
                                        "news",
                                        Publishing.NOW,
                                        "seats",
                                        Publishing.AFTER_COMMIT,
                                        "sales",
                                        Publishing.DURABLE),
                                new SpringTransactions())
                        .outbox(outbox, locks)
                        .keepDeadLetters(keptDeadLetters)
                        .build()) {
            synchronizer.subscribe(Subscriber.of("sales", String.class, message -> {
                        log.add(message.payload());
                        throw new IllegalStateException("The books are closed.");
                    })
                    .withOptions(SubscriberOptions.defaults().withAttempts(1)));
            synchronizer.start();

            CompletionStage<MessageId> rolledBackPublish = transaction.execute(status -> {
                status.setRollbackOnly();
                return synchronizer.publish("seats", "A-12");
            });
            transaction.executeWithoutResult(status -> synchronizer.publish("sales", "A-13"));

            assertThat(rolledBackPublish)
                    .failsWithin(TIMEOUT)
                    .withThrowableThat()
                    .havingCause()
                    .isInstanceOfSatisfying(
                            MessageRefusedException.class,
                            refused ->
                                    assertThat(refused.reason()).isEqualTo(MessageRefusedException.Reason.ROLLED_BACK));
            awaitWithTimeout().until(() -> keptDeadLetters.letters().size() == 1);
            assertThat(keptDeadLetters.giveAgain(keptDeadLetters.letters().get(0)))
                    .succeedsWithin(TIMEOUT);
            assertThat(log).containsExactly("A-13", "A-13");
            assertThat(synchronizer.tryPublish("news", "closed")).isTrue();
            assertThat(synchronizer.finish()).succeedsWithin(TIMEOUT);
        }
    }

    @Test
    void outboxKeepsMessageUntilRemoved() {
        MessageId id = new MessageId(SELF, 1);
        Outbox.Row row = outbox.add(SELF, "sales", Body.of("A-12".getBytes(UTF_8)));

        assertThat(row.id()).isNull();
        assertThat(outbox.claim(List.of(row), SELF, List.of(id))).containsExactly(row.key());
        assertThat(outbox.first(SELF, 1))
                .containsExactly(new Outbox.Row(row.key(), row.owner(), id, row.topic(), row.payload()));
        assertThat(outbox.senders()).containsExactly(SELF);
        assertThat(outbox.owners()).containsOnlyKeys(SELF);
        assertThat(outbox.size()).isOne();
        outbox.remove(List.of(row.key()));
        assertThat(outbox.first(SELF, 1)).isEmpty();
    }

    @Test
    void callbacksRunAfterTransactionCompletes() {
        SpringTransactions springTransactions = new SpringTransactions(dataSource -> true);
        Transactions transactions =
                springTransactions.of("17", Operation.of("ship", context -> "")).transactions();

        transaction.executeWithoutResult(status -> {
            transactions.join(
                    committed -> log.add("joined " + committed + ", spare connection " + transactions.hasRoom()));
            transactions.afterCompletion(committed -> log.add("completed " + committed));
            transactions.leaveEnded().run();
        });

        assertThat(log).containsExactlyInAnyOrder("joined true, spare connection true", "completed true");
        assertThat(Transactions.NONE.join(committed -> {})).isNull();
    }

    @Test
    void failedRollbackCanBeRetried() throws Exception {
        Operation<String> refund = Operation.of("refund", context -> "refunded");
        RollbackReport report = new RollbackReport(
                "17", "charge", 1, Duration.ZERO, false, new IllegalStateException("The bank is down."), refund);

        try (AtomicOperationExecutor operations = new OperationExecutorBuilder().build()) {
            assertThat(operations.finish()).succeedsWithin(TIMEOUT);
            assertThat((Object) operations.execute(report.again())).isEqualTo("refunded");
        }
    }

    record Sold(String seat) {}

    record Refunded(long cents) {}

    @Test
    void codecReadsArraySliceAndDistinguishesTypes() throws Exception {
        PayloadCodec codec = new JsonPayloadCodec(JsonMapper.shared());
        Body body = Body.of("--{\"seat\":\"A-12\"}".getBytes(UTF_8), 2, 15);

        assertThat(codec.read(body.array(), body.offset(), body.length(), Sold.class))
                .isEqualTo(new Sold("A-12"));
        assertThat(codec.otherKind(Refunded.class, Sold.class)).accepts(body);
        assertThat(body.buffer().remaining()).isEqualTo(15);
    }
}
