package io.coordination.spring.page;

import io.coordination.lock.Acquisition;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockStatus;
import io.coordination.lock.PermitStatus;
import io.coordination.lock.Resource;
import io.coordination.spring.actuate.LockHistory;
import io.coordination.spring.internal.monitoring.Phrases;
import io.coordination.spring.internal.monitoring.ReportText;
import io.coordination.spring.page.Snapshot.Caller;
import io.coordination.spring.page.Snapshot.Lock;
import io.coordination.spring.page.Snapshot.Permits;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the locks of this instance that the dashboard shows, and inspects their threads. */
record LockReader(
        String node,
        DistributedLockManager locks,
        PageSettings settings,
        LockHistory history,
        OpenTransactions transactions) {
    private static final int MAX_PARTIES = 6;
    private static final int MAX_FORMER_HOLDERS = 5;

    /** Selects the locks that have waiters on any instance, followed by the locks that have been held longest. */
    List<Lock> read(List<LockStatus> candidates, Request request, int maxRows) {
        Predicate<LockStatus> isAwaited = lock -> lock.waiting() > 0
                || !request.awaited().isEmpty()
                        && request.awaited()
                                .contains(lock.resource().name() + "\n"
                                        + lock.resource().key());
        Comparator<LockStatus> byRelevance = Comparator.comparing(isAwaited::test)
                .thenComparingInt(LockStatus::waiting)
                .thenComparing(lock ->
                        lock.held() == null ? Duration.ZERO : lock.held().heldFor());
        PriorityQueue<LockStatus> selected = new PriorityQueue<>(byRelevance);
        for (LockStatus lock : candidates) {
            if (matches(lock.resource(), request.search())
                    && (selected.size() < maxRows || byRelevance.compare(lock, selected.element()) > 0)) {
                selected.add(lock);
                if (selected.size() > maxRows) {
                    selected.remove();
                }
            }
        }
        return selected.stream()
                .map(lock ->
                        read(lock, isAwaited.test(lock) || !request.search().isEmpty()))
                .toList();
    }

    List<Permits> readPermits(List<PermitStatus> candidates, Request request, int maxRows) {
        return candidates.stream()
                .filter(status -> matches(status.lock(), request.search()))
                .map(status -> new Permits(
                        status.lock().name(), status.lock().key(), status.limit(), status.held(), status.waiting()))
                .sorted(Permits.BUSIEST_FIRST)
                .limit(maxRows)
                .toList();
    }

    /** Returns the application's most recent leases, newest first. */
    Stream<Snapshot.EndedLock> endedLocks() {
        return history.newestFirst().stream()
                .filter(lease ->
                        lease.loss() != null || !isInternal(lease.resource().name()))
                .map(lease -> new Snapshot.EndedLock(
                        node,
                        lease.resource().name(),
                        settings.display(lease.resource().key()),
                        lease.since().toString(),
                        lease.heldFor().toMillis(),
                        lease.loss() == null ? "released" : ReportText.of(lease.loss())));
    }

    private boolean matches(Resource resource, String search) {
        return search.isEmpty()
                ? !isInternal(resource.name())
                : settings.display(resource).contains(search);
    }

    /**
     * Returns whether the starter uses locks with this name internally. Election candidates wait for the leader lock
     * permanently, which does not count as contention.
     */
    static boolean isInternal(String name) {
        return name.equals("leader") || name.equals("election") || name.startsWith("coordination-");
    }

    /** @param includeDetails whether to read the holder's stack trace and the lock's history, which is expensive */
    private Lock read(LockStatus lock, boolean includeDetails) {
        Resource resource = lock.resource();
        List<Acquisition> acquisitions = locks.acquisitions(resource, MAX_PARTIES);
        Caller holder = acquisitions.stream()
                .filter(Acquisition::holds)
                .map(acquisition -> caller(acquisition, includeDetails ? acquisition.thread() : null))
                .findFirst()
                .orElse(null);
        return new Lock(
                resource.name(),
                resource.key(),
                holder,
                lock.held() == null ? null : lock.held().token().toString(),
                lock.held() != null ? node : lock.heldElsewhere(),
                lock.waiting(),
                acquisitions.stream()
                        .filter(acquisition -> !acquisition.holds())
                        .limit(lock.waiting())
                        .map(acquisition -> caller(acquisition, null))
                        .toList(),
                includeDetails ? formerHolders(resource) : List.of());
    }

    private Caller caller(Acquisition acquisition, @Nullable Thread inspectedThread) {
        Thread thread = acquisition.thread();
        StackTraceElement[] frames =
                inspectedThread == null ? new StackTraceElement[0] : inspectedThread.getStackTrace();
        return new Caller(
                node,
                // The thread that made an asynchronous request has gone on to other work
                thread == null ? "asynchronous" : acquisition.holder().thread(),
                thread == null ? 0 : thread.threadId(),
                acquisition.age().toMillis(),
                PageText.applicationMethod(frames),
                thread == null ? null : transactions.transactionNameOf(thread),
                PageText.stack(frames));
    }

    private List<String> formerHolders(Resource resource) {
        return history.newestFirst().stream()
                .filter(lease -> lease.resource().equals(resource))
                .limit(MAX_FORMER_HOLDERS)
                .map(lease -> lease.token() + ": " + node + " for "
                        + Phrases.duration(lease.heldFor().toMillis()))
                .toList();
    }
}
