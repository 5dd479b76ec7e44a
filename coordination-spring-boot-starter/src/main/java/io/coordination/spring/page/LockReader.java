package io.coordination.spring.page;

import io.coordination.lock.Acquisition;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockStatus;
import io.coordination.lock.PermitStatus;
import io.coordination.lock.Resource;
import io.coordination.spring.page.Snapshot.Lock;
import io.coordination.spring.page.Snapshot.Party;
import io.coordination.spring.page.Snapshot.Permits;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Chooses the locks of this instance that are worth showing, and looks at their threads. */
record LockReader(
        String node,
        DistributedLockManager locks,
        PageSettings settings,
        Timeline timeline,
        OpenTransactions transactions) {
    private static final int MOST_PARTIES = 6;
    private static final int HISTORY = 5;

    /** Returns the locks with waiters, here or elsewhere, and then those that are held longest. */
    List<Lock> read(List<LockStatus> all, Question question, int most) {
        Predicate<LockStatus> isAwaited = lock -> lock.waiting() > 0
                || !question.awaited().isEmpty()
                        && question.awaited()
                                .contains(lock.resource().name() + "\n"
                                        + lock.resource().key());
        Comparator<LockStatus> interest = Comparator.comparing(isAwaited::test)
                .thenComparingInt(LockStatus::waiting)
                .thenComparing(lock ->
                        lock.held() == null ? Duration.ZERO : lock.held().heldFor());
        PriorityQueue<LockStatus> best = new PriorityQueue<>(interest);
        for (LockStatus lock : all) {
            if (matches(lock.resource(), question.search())
                    && (best.size() < most || interest.compare(lock, best.element()) > 0)) {
                best.add(lock);
                if (best.size() > most) {
                    best.remove();
                }
            }
        }
        return best.stream()
                .map(lock ->
                        read(lock, isAwaited.test(lock) || !question.search().isEmpty()))
                .toList();
    }

    List<Permits> readPermits(List<PermitStatus> all, Question question, int maximum) {
        return all.stream()
                .filter(each -> matches(each.lock(), question.search()))
                .map(each ->
                        new Permits(each.lock().name(), each.lock().key(), each.limit(), each.held(), each.waiting()))
                .sorted(Permits.BUSIEST_FIRST)
                .limit(maximum)
                .toList();
    }

    private boolean matches(Resource resource, String search) {
        boolean isOurs = resource.name().equals("leader")
                || resource.name().equals("election")
                || resource.name().startsWith("coordination-");
        return search.isEmpty() ? !isOurs : settings.shown(resource).contains(search);
    }

    /** @param inDetail whether its stack and history are worth their cost */
    private Lock read(LockStatus lock, boolean inDetail) {
        Resource resource = lock.resource();
        List<Acquisition> all = locks.acquisitions(resource, MOST_PARTIES);
        Party holder = all.stream()
                .filter(Acquisition::holds)
                .map(each -> party(each, inDetail ? each.thread() : null))
                .findFirst()
                .orElse(null);
        return new Lock(
                resource.name(),
                resource.key(),
                holder,
                lock.held() == null ? null : lock.held().token().toString(),
                lock.held() != null ? node : lock.heldElsewhere(),
                lock.waiting(),
                all.stream()
                        .filter(each -> !each.holds())
                        .limit(lock.waiting())
                        .map(each -> party(each, null))
                        .toList(),
                inDetail ? history(resource) : List.of());
    }

    private Party party(Acquisition acquisition, @Nullable Thread toInspect) {
        Thread thread = acquisition.thread();
        StackTraceElement[] frames = toInspect == null ? new StackTraceElement[0] : toInspect.getStackTrace();
        return new Party(
                node,
                acquisition.holder().thread(),
                thread == null ? 0 : thread.getId(),
                acquisition.age().toMillis(),
                Phrases.method(frames),
                thread == null ? null : transactions.of(thread),
                Phrases.stack(frames));
    }

    private List<String> history(Resource resource) {
        return timeline.leases.newestFirst().stream()
                .filter(lease -> lease.resource().equals(resource))
                .limit(HISTORY)
                .map(lease -> lease.token() + ": " + node + " for "
                        + Phrases.time(lease.heldFor().toMillis()))
                .toList();
    }
}
