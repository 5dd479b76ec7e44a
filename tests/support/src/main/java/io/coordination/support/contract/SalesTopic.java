package io.coordination.support.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.channel.Body;
import io.coordination.durable.Cursor;
import io.coordination.durable.Cursor.Kind;
import io.coordination.durable.Cursors.Changes;
import io.coordination.durable.DurableStore;
import io.coordination.durable.KeyTransaction.KeyRow;
import io.coordination.durable.ListenerName;
import io.coordination.durable.LogEntry;
import io.coordination.durable.TopicLog;
import io.coordination.durable.TopicProgress;
import io.coordination.work.internal.Headers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prepares and reads the topic that the contracts use, through the ports alone. */
record SalesTopic(DurableStore store) {

    static final String TOPIC = "sales";
    static final Headers LARGEST_HEADERS = Headers.of(Map.of(
            "a",
            "'\0😀" + "x".repeat(Headers.MAX_BYTES - 7),
            Headers.OWN_PREFIX,
            "x".repeat(Headers.MAX_BYTES - Headers.OWN_PREFIX.length())));
    static final ProcessId WEB = new ProcessId("web", 1);
    static final ListenerName SHIPPING = new ListenerName(TOPIC, "shipping");
    static final ListenerName INVOICES = new ListenerName(TOPIC, "invoices");

    static Body body(String text) {
        return Body.of(text.getBytes(StandardCharsets.UTF_8));
    }

    static String text(Body body) {
        return new String(body.bytes(), StandardCharsets.UTF_8);
    }

    /** Returns an id such as the outbox of a process assigns. */
    static MessageId outboxId(ProcessId process, long number) {
        return new MessageId(new ProcessId(process.nodeId(), process.incarnation() | 1L << 62), number);
    }

    /** Creates the topic, which a store requires before it assigns positions. */
    SalesTopic create() {
        put();
        return this;
    }

    /** Registers a listener that runs once per application. */
    void register(ListenerName listener) {
        put(new Cursor(Kind.ONCE, TOPIC, listener.name(), "", 0, 0));
    }

    void put(Cursor... cursors) {
        store.cursors().change(TOPIC, progress -> new Changes(List.of(cursors), List.of()));
    }

    /** Adds a message without assigning its position. */
    TopicLog.AddedMessage add(String payload) {
        return store.log().add(WEB, TOPIC, body(payload), () -> {});
    }

    /** Adds messages, and assigns their positions. */
    void append(String... payloads) {
        Stream.of(payloads).forEach(this::add);
        assertThat(store.log().assignPositions(TOPIC, 1_000)).isEqualTo(payloads.length);
    }

    /** Returns the message at a position, after adding messages until there is one. */
    LogEntry entryAt(long position) {
        while (store.log().read(TOPIC, position - 1, 1).isEmpty()) {
            append("filler");
        }
        return store.log().read(TOPIC, position - 1, 1).get(0);
    }

    /** Returns a message that another database has at the position of the given one. */
    static LogEntry otherMessageAt(LogEntry entry) {
        return new LogEntry("other", entry.position(), new MessageId(WEB, 1), body("other"), null, Headers.NONE);
    }

    /** Assigns all missing positions, and returns the whole log. */
    List<LogEntry> entries() {
        store.log().assignPositions(TOPIC, 1_000);
        return store.log().read(TOPIC, 0, 1_000);
    }

    List<String> payloads() {
        return entries().stream().map(entry -> text(entry.payload())).toList();
    }

    TopicProgress progress() {
        return store.cursors().queryProgress("", List.of()).stream()
                .filter(progress -> progress.topic().equals(TOPIC))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a key without an owner. */
    KeyRow key(ListenerName listener, String key, long dueAt) {
        return new KeyRow(store.deliveries().toStorageKey(listener, key), "", dueAt, 0, 0, 0);
    }

    /** Stores a key that does not exist yet, with deliveries at the given positions. */
    void assign(ListenerName listener, KeyRow key, Long... positions) {
        store.deliveries().runExclusively(listener, transaction -> {
            transaction.begin(List.of(), 1, 0);
            transaction.write(
                    0,
                    Stream.of(positions).collect(Collectors.toMap(position -> position, position -> key.key())),
                    List.of(key),
                    List.of());
            return true;
        });
    }

    long countDeliveries(ListenerName listener) {
        return store.cursors()
                .deliveries(new Cursor(Kind.ONCE, TOPIC, listener.name(), "", 0, 0), 1)
                .messages();
    }
}
