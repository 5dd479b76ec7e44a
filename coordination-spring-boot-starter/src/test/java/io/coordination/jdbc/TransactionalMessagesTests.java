package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.MessageRefusedException;
import io.coordination.causal.MessageRefusedException.Reason;
import io.coordination.causal.MessageSettings;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.Publishing;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.spring.message.PlainPayloadCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests for messages that are sent after the commit of the transaction that publishes them. */
@Timeout(120)
class TransactionalMessagesTests {

    private static final String TOPIC = "sales";

    private final DataSource dataSource = RealDatabase.H2.dataSource();
    private final DataSource otherDataSource = otherDataSource();
    private final List<String> published = new CopyOnWriteArrayList<>();
    private final List<String> handled = new CopyOnWriteArrayList<>();
    private final CountDownLatch handlerLatch = new CountDownLatch(1);
    private final CrossInstanceSynchronizer messages = new SynchronizerBuilder(
                    new ProcessId("box-a", 1), new PlainPayloadCodec())
            .publishing(Map.of(TOPIC, Publishing.AFTER_COMMIT), new SpringTransactions())
            .settings(MessageSettings.defaults()
                    .withWindow(MessageSettings.SMALLEST_WINDOW)
                    .withUnhandledBytes(MessageSettings.LARGEST_PAYLOAD))
            .observer(new MessageObserver() {
                @Override
                public void published(String topic, MessageId id, int bytes) {
                    published.add(topic);
                }
            })
            .build();

    TransactionalMessagesTests() {
        messages.subscribe(Subscriber.of(TOPIC, String.class, message -> {
            handlerLatch.await();
            handled.add(message.payload());
        }));
        messages.start();
    }

    @AfterEach
    void close() {
        handlerLatch.countDown();
        messages.close();
    }

    /** Each scenario has its own synchronizer, because a message would queue behind that of an earlier scenario. */
    @ParameterizedTest
    @EnumSource
    void messageIsSentAfterCommit(TransactionScenario scenario) {
        handlerLatch.countDown();
        String expected = switch (scenario) {
            case NO_TRANSACTION, AFTER_COMPLETION -> "immediately";
            case IN_ROLLED_BACK_TRANSACTION, IN_ROLLED_BACK_SAVEPOINT -> "never";
            case IN_TRANSACTION,
                    IN_REQUIRES_NEW,
                    IN_OTHER_DATA_SOURCE,
                    IN_READ_ONLY_TRANSACTION,
                    AFTER_FAILED_STATEMENT,
                    AFTER_COMMIT,
                    JOINED_AFTER_COMPLETION -> "after the transaction";
        };

        assertThat(outcome(scenario)).isEqualTo(expected);
    }

    private String outcome(TransactionScenario scenario) {
        AtomicReference<CompletableFuture<MessageId>> stage = new AtomicReference<>();
        boolean[] isImmediate = new boolean[1];
        scenario.execute(
                () -> {
                    stage.set(publish(scenario.name()));
                    isImmediate[0] = !published.isEmpty();
                },
                dataSource,
                otherDataSource);
        try {
            stage.get().join();
            return isImmediate[0] ? "immediately" : "after the transaction";
        } catch (CompletionException failure) {
            assertThat(published).isEmpty();
            assertThat(failure)
                    .hasCauseInstanceOf(MessageRefusedException.class)
                    .hasMessageContaining("A message to the topic \"sales\" was not published. Its transaction");
            return "never";
        }
    }

    @Test
    void commitDoesNotWaitForCapacityAndKeepsOrder() {
        List<String> payloads =
                IntStream.range(0, 20).mapToObj(number -> "word " + number).toList();

        TransactionScenario.transaction(dataSource)
                .executeWithoutResult(status -> payloads.subList(0, 15).forEach(this::publish));
        TransactionScenario.transaction(dataSource)
                .executeWithoutResult(status -> payloads.subList(15, 19)
                        .forEach(payload ->
                                assertThat(messages.tryPublish(TOPIC, payload)).isTrue()));
        assertThat(handled).isEmpty();

        handlerLatch.countDown();
        publish(payloads.get(19)).join();
        assertThat(handled).containsExactlyElementsOf(payloads);
    }

    @Test
    void exceedingCapacityIsRejectedBeforeCommit() {
        byte[] halfCapacityPayload = new byte[MessageSettings.LARGEST_PAYLOAD / 2 - 1_000];
        PublishOptions noWait = PublishOptions.defaults().withWaitAtMost(Duration.ZERO);

        TransactionScenario.transaction(dataSource).executeWithoutResult(status -> {
            messages.publish(TOPIC, halfCapacityPayload, noWait);
            messages.publish(TOPIC, halfCapacityPayload, noWait);
            assertThatExceptionOfType(MessageRefusedException.class)
                    .isThrownBy(() -> messages.publish(TOPIC, halfCapacityPayload, noWait))
                    .withMessageContaining("Publish less in one transaction")
                    .extracting(MessageRefusedException::reason)
                    .isEqualTo(Reason.NO_ROOM);
            assertThat(messages.tryPublish(TOPIC, halfCapacityPayload)).isFalse();
            status.setRollbackOnly();
        });

        TransactionScenario.transaction(dataSource)
                .executeWithoutResult(status -> messages.publish(TOPIC, halfCapacityPayload, noWait));
    }

    @Test
    void oversizedPayloadIsRejectedBeforeCommit() {
        TransactionScenario.transaction(dataSource)
                .executeWithoutResult(status -> assertThatExceptionOfType(MessageRefusedException.class)
                        .isThrownBy(() -> messages.publish(TOPIC, new byte[MessageSettings.LARGEST_PAYLOAD + 1]))
                        .extracting(MessageRefusedException::reason)
                        .isEqualTo(Reason.TOO_LARGE));
    }

    @Test
    void waitingBeforeOwnCommitFails() {
        handlerLatch.countDown();
        CompletableFuture<MessageId> stage = TransactionScenario.transaction(dataSource)
                .execute(status -> {
                    CompletableFuture<MessageId> pending = publish("too early");
                    assertThatIllegalStateException()
                            .isThrownBy(pending::join)
                            .withMessageContaining("Wait after the commit");
                    assertThatIllegalStateException()
                            .isThrownBy(
                                    () -> pending.thenApply(MessageId::number).get());
                    return pending;
                });
        assertThat(stage.join().sender()).isEqualTo(new ProcessId("box-a", 1));
    }

    /**
     * Publishes a message. The returned future waits for the message to be handled only if the handler is no longer
     * blocked.
     */
    private CompletableFuture<MessageId> publish(String payload) {
        Guarantee guarantee = handlerLatch.getCount() == 0 ? Guarantee.HANDLED : Guarantee.ACCEPTED;
        return messages.publish(TOPIC, payload, PublishOptions.defaults().withGuarantee(guarantee))
                .toCompletableFuture();
    }

    private static DataSource otherDataSource() {
        JdbcDataSource otherDataSource = new JdbcDataSource();
        otherDataSource.setURL("jdbc:h2:mem:elsewhere;DB_CLOSE_DELAY=-1");
        return otherDataSource;
    }
}
