package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.causal.Outbox;
import io.coordination.channel.Member;
import io.coordination.jdbc.JdbcInbox.UsedRow;
import io.coordination.jdbc.internal.message.LastUseRows;
import io.coordination.jdbc.internal.message.LastUseRows.InboxRow;
import io.coordination.jdbc.internal.message.LastUseRows.Kind;
import io.coordination.jdbc.internal.message.LastUseRows.LastUse;
import io.coordination.jdbc.internal.schema.TableFormat;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the rows of a {@link JdbcInbox} that have not been needed for seven days, according to the database clock.
 * The starter runs a cleanup for each {@code JdbcInbox} bean.
 *
 * <p>Only rows whose use this cluster has recorded are deleted. Rows of other applications, and rows that only releases
 * 0.1 and 0.2 have used, are left in place. A row is needed
 *
 * <ul>
 *   <li>while its number keeps changing, regardless of the release that changes it;
 *   <li>while the outbox contains messages from its sender;
 *   <li>while its sender is running, if the sender is a process;
 *   <li>while its receiver is running or on the member list, if the sender is anything else, such as a durable topic.
 * </ul>
 *
 * <p>Thread-safe. Calls block. Database exceptions are propagated to the caller, and a later call resumes the work. The
 * cleanup does nothing if the table is missing, or on databases other than PostgreSQL, MariaDB, MySQL and H2.
 *
 * @hidden
 */
@Internal
public final class InboxCleanup {

    private static final Duration RETENTION = Duration.ofDays(7);

    private final JdbcInbox inbox;
    private final ProcessId self;
    private final Supplier<List<Member>> members;
    private final List<LastUseRows> tables;

    /** The rows whose use has been recorded since the last sweep. */
    private final Set<UsedRow> recorded = ConcurrentHashMap.newKeySet();

    /**
     * Creates a cleanup for the instances of the given application and cluster. These instances must share their
     * outbox.
     *
     * @param members supplies the other instances of the cluster
     */
    public InboxCleanup(
            JdbcInbox inbox, String application, String cluster, ProcessId self, Supplier<List<Member>> members) {
        this.inbox = inbox;
        this.self = self;
        this.members = members;
        this.tables = inbox.highWaterMarks.stream()
                .map(marks -> new LastUseRows(marks, application, cluster))
                .toList();
    }

    /**
     * Records the rows that the inbox has started to use. Accesses the database only if there are such rows. Call this
     * method every few seconds, and before shutdown.
     */
    public void recordNewRows() {
        for (UsedRow row : List.copyOf(inbox.usedRows)) {
            if (!recorded.contains(row)) {
                Kind kind = processes().anyMatch(row.sender()::equals) ? Kind.PROCESS : Kind.STORE;
                forEachTable((table, format) -> {
                    if (table.record(format.id(row.key()), kind)) {
                        recorded.add(row);
                    }
                });
            }
            inbox.usedRows.remove(row);
        }
    }

    /**
     * Renews the rows of this inbox's receiver, which records that it has restarted or is still running. Call this
     * method after startup.
     */
    public void renewOwnRows() {
        forEachTable((table, format) ->
                table.forEachWithReceiver(format.replaceUnsupportedCharacters(inbox.receiver), use -> {
                    if (use.kind() == Kind.STORE) {
                        renew(table, use);
                    }
                }));
    }

    /**
     * Renews the rows of this receiver, and deletes the rows that are no longer needed. Call this method about once an
     * hour.
     *
     * @param outbox the outbox, or {@code null} if this instance has none, in which case only rows whose sender is a
     *     process are deleted
     */
    public void sweep(@Nullable Outbox outbox) {
        recorded.clear();
        renewOwnRows();
        forEachTable((table, format) -> {
            Set<String> otherNodeIds = storedNames(members.get().stream().map(Member::node), format);
            Set<String> senders = new HashSet<>(storedNames(processes(), format));
            if (outbox != null) {
                senders.addAll(storedNames(outbox.senders().stream(), format));
            }
            table.forEachOlderThan(RETENTION, use -> {
                InboxRow row = use.row();
                if (row == null) {
                    table.delete(use);
                } else if (row.number() != use.number() || senders.contains(row.sender())) {
                    renew(table, use);
                } else if (otherNodeIds.contains(row.receiver())) {
                    // The receiver may be listed but stopped. It deletes its own rows for terminated processes
                    if (use.kind() == Kind.STORE) {
                        renew(table, use);
                    }
                } else if (use.kind() == Kind.PROCESS || outbox != null) {
                    table.delete(use);
                }
            });
        });
    }

    private static void renew(LastUseRows table, LastUse use) {
        table.record(Objects.requireNonNull(use.row()).id(), use.kind());
    }

    private Stream<ProcessId> processes() {
        return Stream.concat(
                Stream.of(self), members.get().stream().map(Member::process).filter(Objects::nonNull));
    }

    private static Set<String> storedNames(Stream<?> names, TableFormat format) {
        return names.map(name -> format.replaceUnsupportedCharacters(name.toString()))
                .collect(Collectors.toSet());
    }

    private void forEachTable(BiConsumer<LastUseRows, TableFormat> action) {
        for (LastUseRows table : tables) {
            TableFormat format = table.format();
            if (format != null) {
                action.accept(table, format);
            }
        }
    }
}
