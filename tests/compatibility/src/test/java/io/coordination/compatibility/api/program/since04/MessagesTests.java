package io.coordination.compatibility.api.program.since04;

import static io.coordination.compatibility.api.program.since04.Hotel.TIMEOUT;
import static io.coordination.compatibility.api.program.since04.Hotel.awaitWithTimeout;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.Pause;
import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.Guarantee;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.causal.PublishOptions;
import io.coordination.channel.Body;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.ListenerBacklog;
import io.coordination.durable.StoredDeadLetter;
import io.coordination.jdbc.JdbcOutbox;
import io.coordination.jdbc.OutboxTable;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.spring.actuate.DurableReport;
import io.coordination.spring.actuate.DurableView;
import io.coordination.spring.actuate.PauseRow;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionTemplate;

/** Publishes messages with headers, and pauses a durable listener. */
@Hotel.Open
class MessagesTests {

    private static final Map<String, String> HEADERS = Map.of("channel", "web");
    private static final ProcessId SENDER = new ProcessId("archive-a", 1);
    private static final Body PAYLOAD = Body.of(new byte[1]);

    @Autowired
    DurableListeners listeners;

    @Test
    void storedDeadLetterKeepsTenantAndHeaders(
            @Autowired CrossInstanceSynchronizer synchronizer, @Autowired TransactionTemplate transactions) {
        PublishOptions options = PublishOptions.defaults().withHeader("channel", "web");
        Hotel.TENANT.set("seaside");
        try {
            transactions.executeWithoutResult(
                    transaction -> synchronizer.publish("complaints", new Hotel.Booking("Ada", 4711), options));
        } finally {
            Hotel.TENANT.remove();
        }

        StoredDeadLetter letter = awaitWithTimeout()
                .until(() -> listeners.deadLetters("manager", 1), letters -> !letters.isEmpty())
                .get(0);
        assertThat(letter.error()).contains("The manager of seaside is away.");
        assertThat(letter.headers()).containsEntry("tenant", "seaside").containsAllEntriesOf(HEADERS);
        assertThat(letter)
                .isEqualTo(new StoredDeadLetter(
                        letter.id(),
                        letter.topic(),
                        letter.listener(),
                        letter.node(),
                        letter.message(),
                        letter.payload(),
                        letter.attempts(),
                        letter.error(),
                        letter.failedAt(),
                        letter.headers()));
        DurableReport.StoredDeadLetterRow row = report().deadLetters().get(0);
        assertThat(row.type()).isEqualTo("booking");
        assertThat(row)
                .isEqualTo(new DurableReport.StoredDeadLetterRow(
                        row.id(),
                        row.subscriber(),
                        row.topic(),
                        row.message(),
                        row.node(),
                        row.attempts(),
                        row.failure(),
                        row.at(),
                        row.payload(),
                        row.headers(),
                        row.key(),
                        row.type()));
    }

    @Test
    void pauseOfAListenerIsReported() {
        listeners.pause("manager", "Grace");
        ListenerBacklog backlog = backlog();
        DurableReport.ListenerRow row = report().listeners().stream()
                .filter(listener -> listener.pause() != null)
                .findFirst()
                .orElseThrow();
        listeners.resume("manager");

        Pause pause = backlog.pause();
        assertThat(backlog)
                .isEqualTo(new ListenerBacklog(
                        backlog.topic(),
                        backlog.listener(),
                        backlog.oncePerApplication(),
                        backlog.messages(),
                        backlog.oldest(),
                        backlog.deadLetters(),
                        backlog.instances(),
                        new Pause("Grace", pause.since(), false)));
        assertThat(row)
                .isEqualTo(new DurableReport.ListenerRow(
                        row.topic(),
                        row.listener(),
                        row.oncePerApplication(),
                        row.messages(),
                        row.oldest(),
                        row.deadLetters(),
                        row.instances(),
                        new PauseRow(pause.by(), row.pause().since(), pause.isIgnored())));
        assertThat(tuple(row.pause().by(), row.pause().ignored())).isEqualTo(tuple("Grace", false));
    }

    @Test
    void resumingEndsThePause() {
        listeners.pause("manager");
        assertThat(backlog().pause()).isNotNull();

        listeners.resume("manager");
        assertThat(backlog().pause()).isNull();
    }

    @Test
    void outboxKeepsHeaders(@Autowired DataSource database, @Autowired TransactionTemplate transactions) {
        Outbox outbox = new JdbcOutbox(database, new OutboxTable(OutboxTable.DEFAULT_NAME, "archive"), "north");

        Outbox.Row row = transactions.execute(transaction -> outbox.add(SENDER, "files", PAYLOAD, HEADERS));

        assertThat(row).isEqualTo(new Outbox.Row(row.key(), SENDER, null, "files", PAYLOAD, HEADERS));
        assertThat(outbox.first(SENDER, 10)).map(Outbox.Row::headers).containsExactly(HEADERS);
    }

    @Test
    void optionsAndDeadLettersTakeHeaders() {
        PublishOptions options = new PublishOptions(Guarantee.HANDLED, TIMEOUT, TIMEOUT, HEADERS);
        DeadLetter letter = new DeadLetter(
                "archive", "files", new MessageId(SENDER, 1), PAYLOAD, 1, new IllegalStateException(), HEADERS);

        assertThat(options.headers()).isEqualTo(HEADERS);
        assertThat(letter.headers()).isEqualTo(HEADERS);
    }

    private ListenerBacklog backlog() {
        return listeners.backlogs().stream()
                .filter(backlog -> backlog.topic().equals("complaints"))
                .findFirst()
                .orElseThrow();
    }

    private DurableReport report() {
        DurableView view = new DurableView(listeners, new SystemTimeSource(), false);
        return awaitWithTimeout().until(view::report, report -> report.problem() == null);
    }
}
