package io.coordination.support.contract;

import static io.coordination.support.contract.SalesTopic.INVOICES;
import static io.coordination.support.contract.SalesTopic.SHIPPING;
import static io.coordination.support.contract.SalesTopic.TOPIC;
import static io.coordination.support.contract.SalesTopic.WEB;
import static io.coordination.support.contract.SalesTopic.body;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.MessageId;
import io.coordination.durable.DeadLetterStore;
import io.coordination.durable.DeadLetterStore.Filter;
import io.coordination.durable.ListenerName;
import io.coordination.durable.LogEntry;
import io.coordination.durable.LogEntry.Redelivery;
import io.coordination.durable.StoredDeadLetter;
import io.coordination.durable.TopicLog;
import io.coordination.work.internal.Headers;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Contract tests that every {@link DeadLetterStore} must pass. */
@Timeout(120)
public abstract class DeadLetterStoreContract {

    private static final Filter ALL = new Filter(null, null, null);

    private final DeadLetterStore deadLetters;
    private final TopicLog log;
    private final SalesTopic sales;
    private final StoredDeadLetter letter = letter("b", SHIPPING, 2);

    protected DeadLetterStoreContract(DurableStoreUnderTest database) {
        this.deadLetters = database.store().deadLetters();
        this.log = database.store().log();
        this.sales = new SalesTopic(database.store());
        sales.register(SHIPPING);
    }

    private static StoredDeadLetter letter(String id, ListenerName listener, int number) {
        return letter(id, listener, number, "No address");
    }

    private static StoredDeadLetter letter(String id, ListenerName listener, int number, String error) {
        return new StoredDeadLetter(
                id,
                listener.topic(),
                listener.name(),
                "worker",
                new MessageId(WEB, number),
                body("order " + number),
                3,
                error,
                Instant.ofEpochSecond(number, 1_000));
    }

    @Test
    void firstLetterWithAnIdIsKeptUntilDeleted() {
        deadLetters.put(letter);
        deadLetters.put(letter(letter.id(), INVOICES, 9));
        assertThat(deadLetters.find(ALL, 9)).containsExactly(letter);

        assertThat(deadLetters.delete(letter.id())).isTrue();

        assertThat(deadLetters.delete(letter.id())).isFalse();
        assertThat(deadLetters.find(ALL, 9)).isEmpty();
    }

    @Test
    void headersAreStoredAndRedelivered() {
        StoredDeadLetter withHeaders = new StoredDeadLetter(
                "h",
                letter.topic(),
                letter.listener(),
                "worker",
                letter.message(),
                letter.payload(),
                1,
                "",
                letter.failedAt(),
                SalesTopic.LARGEST_HEADERS);
        deadLetters.put(withHeaders);
        assertThat(deadLetters.find(ALL, 9)).containsExactly(withHeaders);
        assertThat(deadLetters.find(ALL, 9).get(0).headers()).isEqualTo(SalesTopic.LARGEST_HEADERS);

        assertThat(deadLetters.moveToLog(withHeaders)).isNotNull();

        assertThat(sales.entries()).extracting(LogEntry::headers).containsExactly(SalesTopic.LARGEST_HEADERS);
    }

    @Test
    void pagesContinueAmongLettersOfTheSameTime() {
        StoredDeadLetter oldest = letter("d", SHIPPING, 1);
        StoredDeadLetter simultaneous = letter("c", INVOICES, 2);
        StoredDeadLetter newest = letter("a", SHIPPING, 3);
        List.of(newest, simultaneous, letter, oldest).forEach(deadLetters::put);

        assertThat(deadLetters.listAfter(null, 2)).containsExactly(oldest, letter);
        assertThat(deadLetters.listAfter(letter, 9)).containsExactly(simultaneous, newest);
    }

    @Test
    void specialCharactersCauseNoFailure() {
        deadLetters.put(letter("a", SHIPPING, 1, "No address for \0 € 😀"));

        assertThat(deadLetters.find(ALL, 9).get(0).error()).startsWith("No address for");
        assertThat(deadLetters.find(new Filter("\0", "\0", null), 9)).isEmpty();
    }

    @Test
    void lettersAreFilteredCountedAndSortedByAge() {
        StoredDeadLetter oldest = letter("c", SHIPPING, 1);
        StoredDeadLetter newest = letter("a", INVOICES, 3);
        List.of(letter, newest, oldest).forEach(deadLetters::put);

        assertThat(deadLetters.find(ALL, 2)).containsExactly(oldest, letter);
        assertThat(deadLetters.find(new Filter("b", null, null), 9)).containsExactly(letter);
        assertThat(deadLetters.find(new Filter(null, INVOICES.name(), null), 9)).containsExactly(newest);
        assertThat(deadLetters.find(new Filter(null, SHIPPING.name(), letter.message()), 9))
                .containsExactly(letter);
        assertThat(deadLetters.counts()).isEqualTo(Map.of(SHIPPING, 2L, INVOICES, 1L));
    }

    @Test
    void deliveryIsReplacedOnlyOnceAndOnlyForItsMessage() {
        sales.assign(SHIPPING, sales.key(SHIPPING, "key", 0), 1L, 2L);

        LogEntry first = sales.entryAt(1);

        assertThat(deadLetters.replaceDelivery(SalesTopic.otherMessageAt(first), letter("c", SHIPPING, 1)))
                .isFalse();
        assertThat(deadLetters.replaceDelivery(first, letter)).isTrue();
        assertThat(deadLetters.replaceDelivery(first, letter("a", SHIPPING, 1))).isFalse();

        assertThat(deadLetters.find(ALL, 9)).containsExactly(letter);
        assertThat(sales.countDeliveries(SHIPPING)).isOne();
        assertThat(deadLetters.replaceDelivery(2, letter("a", SHIPPING, 1))).isTrue();
    }

    @Test
    void copiedLetterIsHiddenWhileItsRedeliveryIsInTheLog() {
        deadLetters.put(letter);

        String key = Objects.requireNonNull(deadLetters.copyToLog(letter, "a"));

        assertThat(deadLetters.copyToLog(letter, "b")).isNull();
        assertThat(sales.entries()).containsExactly(redelivery(key, "a"));
        assertThat(log.findPositions(List.of(key))).containsValue(1L);
        assertThat(deadLetters.find(ALL, 9)).isEmpty();
        assertThat(deadLetters.counts()).isEmpty();
        assertThat(log.delete(TOPIC, 1, 9)).isOne();
        assertThat(deadLetters.find(ALL, 9)).containsExactly(letter);
    }

    @Test
    void onlyOneOfTwoConcurrentMovesRedelivers() {
        deadLetters.put(letter);
        IntFunction<Optional<String>> move = round -> Optional.ofNullable(deadLetters.moveToLog(letter));

        List<String> keys = OtherThreads.race(1, move, move).stream()
                .flatMap(Optional::stream)
                .toList();

        assertThat(keys).hasSize(1);
        assertThat(sales.entries()).containsExactly(redelivery(keys.get(0), ""));
        assertThat(log.findPositions(keys)).containsValue(1L);
        assertThat(deadLetters.delete(letter.id())).isFalse();
    }

    private LogEntry redelivery(String key, String node) {
        return new LogEntry(
                key,
                1,
                letter.message(),
                letter.payload(),
                new Redelivery(letter.id(), SHIPPING.name(), node),
                Headers.NONE);
    }
}
