package io.coordination.compatibility.data;

import static io.coordination.compatibility.data.Product.BOX_A;
import static io.coordination.compatibility.data.Product.BOX_B;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.MessageId;
import io.coordination.jdbc.JdbcInbox;
import java.util.List;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/** A sample of the inbox, which records the last message that each subscriber has handled. */
final class InboxSample {

    private static final List<String> SUBSCRIBERS = List.of("mails", "sums für 'Kasse'");
    private static final List<MessageId> LAST_MESSAGES =
            List.of(new MessageId(BOX_A, Long.MAX_VALUE - 1), new MessageId(BOX_B, 4));

    private InboxSample() {}

    static void handle(Product product) throws Exception {
        for (String subscriber : SUBSCRIBERS) {
            for (MessageId message : LAST_MESSAGES) {
                assertThat(tryHandle(product, subscriber, message)).isTrue();
            }
        }
    }

    static void assertKept(Product product) throws Exception {
        for (String subscriber : SUBSCRIBERS) {
            for (MessageId last : LAST_MESSAGES) {
                assertThat(tryHandle(product, subscriber, last))
                        .as(subscriber + " handles " + last + " again")
                        .isFalse();
                MessageId next = new MessageId(last.sender(), last.number() + 1);
                assertThat(tryHandle(product, subscriber, next))
                        .as(subscriber + " handles " + next)
                        .isTrue();
            }
        }
    }

    static boolean tryHandle(Product product, String subscriber, MessageId message) throws Exception {
        return new JdbcInbox(product.database(), new DataSourceTransactionManager(product.database()), BOX_A.nodeId())
                .handleOnce(subscriber, message, () -> {});
    }
}
