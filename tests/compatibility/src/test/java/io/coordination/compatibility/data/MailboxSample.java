package io.coordination.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.discovery.Mailbox;
import io.coordination.jdbc.MailboxTable;
import io.coordination.jdbc.TableMailbox;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

/** A sample of the packets that wait in the mailbox table for an instance without a direct link. */
final class MailboxSample {

    private static final String RECEIVER = "0123456789abcdef0123456789abcdef";
    private static final List<String> PAYLOADS = List.of("first AAE+/w==", "second ");

    private MailboxSample() {}

    static void send(Product product) {
        mailbox(product)
                .send(PAYLOADS.stream()
                        .map(text -> new Mailbox.Packet(RECEIVER, text))
                        .toList());
    }

    static void assertDelivered(Product product) {
        Mailbox mailbox = mailbox(product);
        // Each mailbox generates its own random address
        new JdbcTemplate(product.database())
                .update("update coordination_mailbox set receiver = ? where receiver = ?", mailbox.address(), RECEIVER);
        List<String> received = new ArrayList<>();
        mailbox.open(received::add);
        mailbox.poll();
        mailbox.poll();
        assertThat(received).as("packets").isEqualTo(PAYLOADS);
    }

    private static Mailbox mailbox(Product product) {
        return new TableMailbox(
                product.database(), new MailboxTable(MailboxTable.DEFAULT_NAME), Duration.ofSeconds(30));
    }
}
