package io.coordination.compatibility.data;

import static io.coordination.compatibility.data.Product.BOX_A;
import static io.coordination.compatibility.data.Product.BOX_B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.channel.Body;
import io.coordination.jdbc.JdbcOutbox;
import io.coordination.jdbc.OutboxTable;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A sample of the durable messages of a terminated instance: one sent message and one unsent message. */
final class OutboxSample {

    private static final String TOPIC = "Verkäufe 'heute'";
    private static final Body SENT = Body.of("{\"seat\":\"界 🔑\"}".getBytes(StandardCharsets.UTF_8));
    private static final Body UNSENT = Body.of(new byte[] {0, -1, '\\', '\n'});
    private static final MessageId ID = new MessageId(new ProcessId(BOX_A.nodeId(), BOX_A.incarnation() | 1L << 62), 7);

    private static final Map<String, String> HEADERS = Map.of("tenant", "Süd 🔑", "empty", "");

    private OutboxSample() {}

    static void add(Product product) {
        Outbox outbox = outbox(product, product.application());
        Outbox.Row sent = outbox.add(BOX_A, TOPIC, SENT);
        outbox.claim(List.of(sent), BOX_A, List.of(ID));
        outbox.add(BOX_A, TOPIC, UNSENT);
        outbox(product, "bar").add(BOX_A, TOPIC, SENT);
    }

    static void assertTakenOver(Product product) {
        Outbox outbox = outbox(product, product.application());
        assertThat(outbox.owners()).as("owners of messages").containsOnlyKeys(BOX_A);
        assertThat(outbox.senders()).as("senders of messages").containsExactly(ID.sender());
        List<Outbox.Row> rows = outbox.first(BOX_A, 10);
        assertThat(rows)
                .as("messages of the application")
                .extracting(Outbox.Row::id, Outbox.Row::topic, Outbox.Row::payload)
                .containsExactly(tuple(ID, TOPIC, SENT), tuple(null, TOPIC, UNSENT));
        Set<String> claimed = outbox.claim(rows, BOX_B, List.of(ID, new MessageId(BOX_B, 1)));
        assertThat(claimed).as("messages that another instance takes over").hasSize(2);
        outbox.remove(claimed);
        assertThat(outbox.owners()).as("owners after all messages are handled").isEmpty();
        assertThat(outbox(product, "bar").first(BOX_A, 10))
                .as("messages of another application")
                .hasSize(1);
    }

    static void addWithHeaders(Product product) {
        outbox(product, "kiosk").add(BOX_A, TOPIC, UNSENT, HEADERS);
    }

    static void assertHeadersKept(Product product) {
        assertThat(outbox(product, "kiosk").first(BOX_A, 10))
                .extracting(Outbox.Row::payload, Outbox.Row::headers)
                .containsExactly(tuple(UNSENT, HEADERS));
    }

    static void handle(Product product) throws Exception {
        assertThat(InboxSample.tryHandle(product, "shipments", ID)).isTrue();
    }

    static void assertStillHandled(Product product) throws Exception {
        assertThat(InboxSample.tryHandle(product, "shipments", ID))
                .as(ID + " is handled again")
                .isFalse();
        assertThat(InboxSample.tryHandle(product, "shipments", new MessageId(ID.sender(), 8)))
                .as("the next message is handled")
                .isTrue();
    }

    private static Outbox outbox(Product product, String application) {
        return new JdbcOutbox(product.database(), new OutboxTable(OutboxTable.DEFAULT_NAME, application));
    }
}
