package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.discovery.Mailbox.Packet;
import io.coordination.jdbc.internal.connection.Database;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

@Tag("integration")
class TableMailboxTests {

    @ParameterizedTest
    @StoreSource
    void largeBacklogDoesNotStarveOtherSenders(RealDatabase realDatabase) {
        DataSource dataSource = realDatabase.dataSource();
        RealDatabase.runScript(dataSource, MailboxTable.SCRIPT, sql -> sql);
        TableMailbox receiver = mailbox(dataSource, "a");
        List<String> received = new ArrayList<>();
        receiver.open(received::add);
        List<String> backlog =
                IntStream.range(0, 600).mapToObj(i -> "busy " + i).toList();
        mailbox(dataSource, "b")
                .send(backlog.stream()
                        .map(text -> new Packet(receiver.address(), text))
                        .toList());
        mailbox(dataSource, "c").send(List.of(new Packet(receiver.address(), "quiet")));

        receiver.poll();
        assertThat(received).hasSize(257).endsWith("quiet");

        received.remove("quiet");
        receiver.poll();
        receiver.poll();
        assertThat(received).isEqualTo(backlog);
    }

    private static TableMailbox mailbox(DataSource dataSource, String addressDigit) {
        return new TableMailbox(
                Database.of(dataSource, Duration.ofSeconds(30), Database.Explainer.NONE),
                new MailboxTable(MailboxTable.DEFAULT_NAME),
                addressDigit.repeat(32),
                "");
    }
}
