package io.coordination.spring.page;

import io.coordination.Internal;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.MessageObserver.MessagesSkipped;
import io.coordination.channel.MemberChange;
import io.coordination.election.ElectionObserver;
import io.coordination.election.Leader;
import io.coordination.lock.EndedLease;
import io.coordination.lock.LeaseLoss;
import io.coordination.lock.LockObserver;
import io.coordination.lock.Resource;
import io.coordination.operation.OperationObserver;
import io.coordination.operation.RollbackReport;
import io.coordination.spring.actuate.RingBuffer;
import io.coordination.spring.internal.monitoring.Phrases;
import io.coordination.spring.page.Snapshot.Event;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records recent notable events and failed rollbacks. Thread-safe.
 *
 * @hidden
 */
@Internal
public final class Timeline implements LockObserver, ElectionObserver, MessageObserver, OperationObserver {
    private static final int CAPACITY = 100;
    private static final long MAX_AGE_NANOS = Duration.ofMinutes(15).toNanos();

    private record Entry(long at, String text) {}

    /** Keyed by a sequence number, because operation ids may repeat and may be hidden. */
    final ConcurrentNavigableMap<Long, RollbackReport> failedRollbacks = new ConcurrentSkipListMap<>();

    private final AtomicLong rollbackSequence = new AtomicLong();
    private final RingBuffer<Entry> entries = new RingBuffer<>(CAPACITY);
    private final PageSettings settings;
    private final TimeSource time;

    /** Creates a timeline, which must be registered as an observer of locks, elections, messages and operations. */
    public Timeline(PageSettings settings, TimeSource time) {
        this.settings = settings;
        this.time = time;
    }

    void add(String text) {
        entries.add(new Entry(time.nanos(), text));
    }

    /** Returns the newest events. Repetitions do not count towards the limit, so that they displace no other event. */
    List<Event> latest(String node, Search search, int limit) {
        List<Entry> recentEntries = entries.newestFirst();
        long now = time.nanos();
        Set<String> texts = recentEntries.stream()
                .map(Entry::text)
                .filter(search::isIn)
                .distinct()
                .limit(limit)
                .collect(Collectors.toSet());
        return recentEntries.stream()
                .filter(entry -> now - entry.at < MAX_AGE_NANOS && texts.contains(entry.text))
                .map(entry -> new Event(node, (now - entry.at) / 1_000_000, entry.text))
                .toList();
    }

    void onMemberChange(MemberChange change) {
        add(change.now().node() + " is " + change.now().state().name().toLowerCase(Locale.ROOT) + ".");
    }

    @Override
    public void ended(EndedLease lease) {
        if (lease.heldFor().compareTo(settings.slow()) >= 0
                && !LockReader.isInternal(lease.resource().name())) {
            add(settings.display(lease.resource()) + " was held for "
                    + Phrases.duration(lease.heldFor().toMillis()) + ".");
        }
    }

    @Override
    public void lost(LeaseLoss loss) {
        add("The lease on " + settings.display(loss.resource()) + " was lost: "
                + loss.reason().name().toLowerCase(Locale.ROOT).replace('_', ' ') + ".");
    }

    @Override
    public void onDeadlock(Resource resource) {
        add("A caller was refused " + settings.display(resource) + " to break a deadlock.");
    }

    @Override
    public void leader(String group, @Nullable Leader leader) {
        add(leader == null ? group + " has no leader." : leader.process().nodeId() + " leads " + group + ".");
    }

    @Override
    public void deadLetter(DeadLetter letter) {
        add(letter.subscriber() + " failed to handle a message of " + letter.topic() + ", which is now a dead letter.");
    }

    @Override
    public void skipped(MessagesSkipped skipped) {
        add("Messages " + skipped.first() + " to " + skipped.last() + " of "
                + skipped.sender().nodeId() + " were skipped.");
    }

    @Override
    public void rolledBack(RollbackReport report) {
        if (report.failure() == null) {
            if (report.recoveredFrom() != null) {
                add(Phrases.operation(report.name(), settings.display(report.id()))
                        + " was rolled back from the journal. It had started on " + report.recoveredFrom() + ".");
            }
            return;
        }
        add("The rollback of " + Phrases.operation(report.name(), settings.display(report.id())) + " failed.");
        // Durable rollbacks are not kept here, because the journal retries them and lists them until they succeed
        if (!report.isDurable()) {
            long number = rollbackSequence.incrementAndGet();
            failedRollbacks.put(number, report);
            report.onRetrySucceeded(() -> failedRollbacks.remove(number));
            failedRollbacks.headMap(number - CAPACITY, true).clear();
        }
    }
}
