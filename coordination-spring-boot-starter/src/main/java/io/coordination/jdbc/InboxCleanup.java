package io.coordination.jdbc;

import io.coordination.ProcessId;
import io.coordination.causal.Outbox;
import io.coordination.channel.Member;
import io.coordination.jdbc.JdbcInbox.UsedRow;
import io.coordination.jdbc.LastUseRows.InboxRow;
import io.coordination.jdbc.LastUseRows.Kind;
import io.coordination.jdbc.LastUseRows.LastUse;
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
 * Deletes the rows of a {@link JdbcInbox} that were not needed for seven days, by the clock of the database. The starter calls it for each such bean.
 *
 * <p>It deletes only rows whose use its cluster has recorded. So it leaves the rows of other applications, and those that only releases 0.1 and 0.2 have used. A row is needed
 *
 * <ul>
 *   <li>while its number changes, whichever release changes it;
 *   <li>while the outbox has messages of its sender;
 *   <li>while its sender runs, if that is a process;
 *   <li>while its receiver runs or is a listed member, if the sender is anything else, such as a durable topic.
 * </ul>
 *
 * <p>Threads: any. Blocking: yes. Failure: exceptions of the database reach the caller, and a later call continues the work. Nothing happens without the table, or on
 * other databases than PostgreSQL, MariaDB, MySQL and H2.
 */
public final class InboxCleanup {

    private static final Duration KEPT = Duration.ofDays(7);

    private final JdbcInbox inbox;
    private final ProcessId self;
    private final Supplier<List<Member>> members;
    private final List<LastUseRows> tables;

    /** The rows whose use was recorded since the last sweep. */
    private final Set<UsedRow> recorded = ConcurrentHashMap.newKeySet();

    /**
     * The cleanup for the instances with this application and cluster. They must share their outbox.
     *
     * @param members the other instances of the cluster
     */
    public InboxCleanup(
            JdbcInbox inbox, String application, String cluster, ProcessId self, Supplier<List<Member>> members) {
        this.inbox = inbox;
        this.self = self;
        this.members = members;
        this.tables = inbox.numbers().stream()
                .map(numbers -> new LastUseRows(numbers, application, cluster))
                .toList();
    }

    /** Records which rows the inbox has begun to use. Needs the database only if there are any. Call it every few seconds, and before the process ends. */
    public void recordNewRows() {
        for (UsedRow row : List.copyOf(inbox.usedRows())) {
            if (!recorded.contains(row)) {
                Kind kind = processes().anyMatch(row.sender()::equals) ? Kind.PROCESS : Kind.STORE;
                inEachTable((table, format) -> {
                    if (table.record(format.id(row.key()), kind)) {
                        recorded.add(row);
                    }
                });
            }
            inbox.usedRows().remove(row);
        }
    }

    /** Records that the receiver of this inbox is back, or still runs. Call it after the start. */
    public void keepOwnRows() {
        inEachTable((table, format) -> table.forEachOf(format.fit(inbox.receiver()), use -> {
            if (use.kind() == Kind.STORE) {
                renew(table, use);
            }
        }));
    }

    /**
     * Keeps the rows of this receiver, and deletes those that are no longer needed. Call it about once an hour.
     *
     * @param outbox null if this instance has none. Then it deletes only rows whose sender is a process
     */
    public void sweep(@Nullable Outbox outbox) {
        recorded.clear();
        keepOwnRows();
        inEachTable((table, format) -> {
            Set<String> others = stored(members.get().stream().map(Member::node), format);
            Set<String> senders = new HashSet<>(stored(processes(), format));
            if (outbox != null) {
                senders.addAll(stored(outbox.senders().stream(), format));
            }
            table.forEachOlderThan(KEPT, use -> {
                InboxRow row = use.row();
                if (row == null) {
                    table.delete(use);
                } else if (row.number() != use.number() || senders.contains(row.sender())) {
                    renew(table, use);
                } else if (others.contains(row.receiver())) {
                    // That instance may run an older release. Otherwise it deletes its rows of ended processes itself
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
        boolean unused = table.record(Objects.requireNonNull(use.row()).id(), use.kind());
    }

    private Stream<ProcessId> processes() {
        return Stream.concat(
                Stream.of(self), members.get().stream().map(Member::process).filter(Objects::nonNull));
    }

    private static Set<String> stored(Stream<?> names, TableFormat format) {
        return names.map(name -> format.fit(name.toString())).collect(Collectors.toSet());
    }

    private void inEachTable(BiConsumer<LastUseRows, TableFormat> action) {
        for (LastUseRows table : tables) {
            TableFormat format = table.format();
            if (format != null) {
                action.accept(table, format);
            }
        }
    }
}
