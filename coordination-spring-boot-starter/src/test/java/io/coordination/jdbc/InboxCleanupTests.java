package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.channel.Body;
import io.coordination.channel.Member;
import io.coordination.channel.MemberState;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.message.LastUseRows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;

@Timeout(120)
@ParameterizedClass
@StoreSource
@Tag("integration")
class InboxCleanupTests {

    private static final Set<RealDatabase> INITIALIZED_DATABASES = EnumSet.noneOf(RealDatabase.class);
    private static final ProcessId PUBLISHER = new ProcessId("publisher", 17);
    private static final ProcessId TOPIC = new ProcessId("topic-1a2b", 1);

    private final DataSource dataSource;
    private final JdbcTemplate jdbc;
    private String table = "swept_inbox";
    private final Outbox outbox;

    InboxCleanupTests(RealDatabase database) {
        dataSource = database.dataSource();
        jdbc = new JdbcTemplate(dataSource);
        String outboxTable = table + "_outbox";
        if (INITIALIZED_DATABASES.add(database)) {
            RealDatabase.runScript(dataSource, InboxTable.SCRIPT, sql -> sql.replace(InboxTable.DEFAULT_NAME, table));
            RealDatabase.runScript(
                    dataSource, OutboxTable.SCRIPT, sql -> sql.replace(OutboxTable.DEFAULT_NAME, outboxTable));
        }
        jdbc.update("delete from " + table);
        jdbc.update("delete from " + outboxTable);
        outbox = new JdbcOutbox(dataSource, new OutboxTable(outboxTable, "shop"));
    }

    @Test
    void rowsOfDepartedReceiverAreDeletedAfterSevenDays() throws Exception {
        new Instance("old").linkedTo(PUBLISHER).handle(PUBLISHER, 1).handle(TOPIC, 1);
        Instance successor = new Instance("new");

        successor.sweepAfterDays(6);
        assertThat(rows()).containsExactly("old publisher/17", "old topic-1a2b/1");

        successor.sweepAfterDays(2);
        assertThat(jdbc.queryForList("select id from " + table)).isEmpty();
    }

    @Test
    void runningReceiverKeepsTopicRowButDropsStoppedSenderRow() throws Exception {
        new Instance("a").linkedTo(PUBLISHER).handle(PUBLISHER, 1).handle(TOPIC, 1);
        Instance restarted = new Instance("a");

        for (int week = 0; week < 3; week++) {
            restarted.sweepAfterDays(8);
            new Instance("unlinked").sweepAfterDays(1);
        }

        assertThat(rows()).containsExactly("a topic-1a2b/1");
    }

    @Test
    void receiverKeepsItsRowsAfterLongDowntime() throws Exception {
        new Instance("a").handle(TOPIC, 1);
        advanceDays(30);

        new Instance("a").cleanup.renewOwnRows();
        new Instance("b").sweepAfterDays(0);

        assertThat(rows()).containsExactly("a topic-1a2b/1");
    }

    @Test
    void rowOfRunningSenderIsKept() throws Exception {
        new Instance("a").linkedTo(PUBLISHER).handle(PUBLISHER, 1).sweepAfterDays(8);

        assertThat(rows()).containsExactly("a publisher/17");
    }

    @Test
    void rowIsKeptWhileOutboxHasMessagesFromItsSender() throws Exception {
        ProcessId durableSender = new ProcessId("publisher", 17 | 1L << 62);
        Outbox.Row message = outbox.add(PUBLISHER, "sales", Body.of(new byte[1]));
        outbox.claim(List.of(message), PUBLISHER, List.of(new MessageId(durableSender, 1)));
        new Instance("old").linkedTo(PUBLISHER).handle(durableSender, 1);
        Instance successor = new Instance("new");

        advanceDays(8);
        successor.cleanup.sweep(null);
        successor.sweepAfterDays(0);
        assertThat(rows()).hasSize(1);

        outbox.remove(List.of(message.key()));
        successor.sweepAfterDays(8);
        assertThat(rows()).isEmpty();
    }

    @Test
    void rowsOfOlderReleasesAndOtherClustersAreKept() throws Exception {
        handleAsOlderRelease("a", PUBLISHER, 1);
        new Instance("a", "staging").handle(TOPIC, 1);
        new Instance("a").handle(new ProcessId("topic-3c4d", 1), 1);

        new Instance("b").sweepAfterDays(100);

        assertThat(rows()).containsExactly("a publisher/17", "a topic-1a2b/1");
    }

    @Test
    void downgradedInstanceKeepsItsRowsWhileLinked() throws Exception {
        new Instance("a").linkedTo(PUBLISHER).handle(PUBLISHER, 1).handle(TOPIC, 1);

        new Instance("b").linkedTo(new ProcessId("a", 2)).sweepAfterDays(8);
        assertThat(rows()).containsExactly("a publisher/17", "a topic-1a2b/1");

        new Instance("unlinked").sweepAfterDays(1);
        assertThat(rows()).containsExactly("a topic-1a2b/1");
    }

    @Test
    void rowIsKeptWhileOlderReleaseUpdatesIt() throws Exception {
        new Instance("a").linkedTo(PUBLISHER).handle(PUBLISHER, 1);
        Instance unlinked = new Instance("b");

        handleAsOlderRelease("a", PUBLISHER, 2);
        unlinked.sweepAfterDays(8);
        assertThat(rows()).hasSize(1);

        unlinked.sweepAfterDays(8);
        assertThat(rows()).isEmpty();
    }

    @Test
    void rowUsedDuringSweepIsKept() throws Exception {
        ProcessId other = new ProcessId("topic-3c4d", 1);
        Instance returningInstance = new Instance("a").handle(TOPIC, 1).handle(other, 1);
        advanceDays(8);
        LastUseRows lastUseRows = new LastUseRows(returningInstance.inbox.highWaterMarks.get(0), "shop", "production");
        List<LastUseRows.LastUse> staleRows = new ArrayList<>();
        lastUseRows.forEachOlderThan(Duration.ofDays(7), staleRows::add);

        handleAsOlderRelease("a", TOPIC, 2);
        new Instance("a").handle(other, 1);
        staleRows.forEach(lastUseRows::delete);

        assertThat(staleRows).hasSize(2);
        assertThat(rows()).hasSize(2);
    }

    @Test
    void lastUseRowsAreHiddenAndDeletedWithInboxRow() throws Exception {
        Instance instance = new Instance("a").handle(TOPIC, 1);
        assertThat(instance.inbox.senders()).containsExactly(TOPIC);

        instance.inbox.forget(TOPIC);
        instance.sweepAfterDays(8);

        assertThat(jdbc.queryForList("select id from " + table)).isEmpty();
    }

    @Test
    void sweepProcessesAllPages() throws Exception {
        Instance old = new Instance("old");
        for (int sender = 0; sender < 210; sender++) {
            old.handle(new ProcessId("topic-1a2b", sender), 1);
        }

        new Instance("new").sweepAfterDays(8);

        assertThat(rows()).isEmpty();
    }

    @Test
    void runningHandlerDoesNotBlockSweepOrForget() throws Exception {
        new Instance("old").handle(TOPIC, 1);
        Instance busy = new Instance("new").handle(PUBLISHER, 1).handle(TOPIC, 1);

        busy.inbox.handleOnce(
                "board",
                new MessageId(TOPIC, 2),
                () -> CompletableFuture.runAsync(() -> {
                            busy.sweepAfterDays(8);
                            busy.inbox.forget(PUBLISHER);
                        })
                        .get());

        assertThat(rows()).containsExactly("new topic-1a2b/1");
    }

    @Test
    void sweepDoesNothingWithoutTheTable() {
        table = "missing_inbox";

        new Instance("a").cleanup.sweep(outbox);
    }

    private List<String> rows() {
        return jdbc.queryForList(
                "select concat(receiver, ' ', sender) from " + table + " where subscriber = 'board' order by 1",
                String.class);
    }

    private void advanceDays(int days) {
        for (String id : jdbc.queryForList("select id from " + table + " where subscriber <> 'board'", String.class)) {
            jdbc.update(
                    "update " + table + " set last_number = last_number - ? where id = ?",
                    Sql.toMicros(Duration.ofDays(days)),
                    id);
        }
    }

    /** Writes the same rows as the current release, but does not record their use. */
    private void handleAsOlderRelease(String receiver, ProcessId sender, long number) throws Exception {
        new Instance(receiver).inbox.handleOnce("board", new MessageId(sender, number), () -> {});
    }

    private final class Instance {

        final List<Member> members = new ArrayList<>();
        final JdbcInbox inbox;
        final InboxCleanup cleanup;

        Instance(String node) {
            this(node, "production");
        }

        Instance(String node, String cluster) {
            inbox = new JdbcInbox(dataSource, new JdbcTransactionManager(dataSource), node, new InboxTable(table));
            cleanup = new InboxCleanup(inbox, "shop", cluster, new ProcessId(node, 1), () -> members);
        }

        Instance linkedTo(ProcessId other) {
            members.add(new Member(other.nodeId(), other, MemberState.UP, null, null, null, null, null));
            return this;
        }

        Instance handle(ProcessId sender, long number) throws Exception {
            inbox.handleOnce("board", new MessageId(sender, number), () -> {});
            cleanup.recordNewRows();
            return this;
        }

        void sweepAfterDays(int days) {
            advanceDays(days);
            cleanup.sweep(outbox);
        }
    }
}
