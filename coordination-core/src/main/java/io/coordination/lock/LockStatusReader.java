package io.coordination.lock;

import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the resources that a manager holds and waits for. Each held permit has its own status, whereas callers that are
 * waiting for any permit are reported under the lock.
 */
record LockStatusReader(
        TimeSource time, List<Stripe> allStripes, Function<Resource, Stripe> stripes, PermitQueues permits) {

    List<LockStatus> locks() {
        Map<Resource, LockStatus> found = new HashMap<>();
        allStripes.forEach(stripe -> stripe.forEach((resource, lock) -> found.put(resource, status(resource, lock))));
        permits.locks().forEach(lock -> found.put(lock, withPermitWaiters(lock, found.get(lock))));
        return found.values().stream()
                .filter(LockStatusReader::isInUse)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    Optional<LockStatus> status(Resource resource) {
        LockStatus status = stripes.apply(resource).read(resource, lock -> status(resource, lock));
        return Optional.of(withPermitWaiters(resource, status)).filter(LockStatusReader::isInUse);
    }

    List<Acquisition> acquisitions(Resource resource, int maximum) {
        List<Acquisition> found = new ArrayList<>();
        long now = time.nanos();
        Function<Waiter, Acquisition> toAcquisition = waiter -> new Acquisition(
                waiter.holder, waiter.thread, false, Duration.ofNanos(Math.max(0, now - waiter.startedAt.nanos())));
        stripes.apply(resource).read(resource, lock -> {
            Grant grant = lock.held();
            if (grant != null && !grant.hasEnded() && maximum > 0) {
                Duration heldFor = Duration.ofNanos(Math.max(0, now - grant.grantedAt.nanos()));
                found.add(new Acquisition(grant.waiter.holder, grant.waiter.thread, true, heldFor));
            }
            return found.addAll(callers(lock)
                    .limit(maximum - found.size())
                    .map(toAcquisition)
                    .toList());
        });
        found.addAll(permits.callers(resource).stream()
                .limit(maximum - found.size())
                .map(toAcquisition)
                .toList());
        return found;
    }

    List<PermitStatus> permitsInUse() {
        Map<Resource, PermitStatus> found = new HashMap<>();
        allStripes.forEach(stripe -> stripe.forEach((resource, lock) -> {
            Grant grant = lock.held();
            if (grant != null && grant.waiter.options.permits() > 1 && !(grant.waiter instanceof Placeholder)) {
                addToCounts(grant.waiter, 1, 0, found);
            }
        }));
        permits.locks().forEach(lock -> permits.callers(lock).forEach(caller -> addToCounts(caller, 0, 1, found)));
        return List.copyOf(found.values());
    }

    private static void addToCounts(Waiter caller, int held, int waiting, Map<Resource, PermitStatus> found) {
        found.merge(
                caller.requested,
                new PermitStatus(caller.requested, caller.options.permits(), held, waiting),
                (previous, added) -> new PermitStatus(
                        previous.lock(),
                        Math.max(previous.limit(), added.limit()),
                        previous.held() + held,
                        previous.waiting() + waiting));
    }

    private LockStatus status(Resource resource, ResourceLock lock) {
        Grant grant = lock.held();
        AcquireAnswer.Busy busy = lock.remoteHolder();
        return new LockStatus(
                resource,
                grant == null || grant.waiter instanceof Placeholder ? null : held(grant, time.now()),
                (int) callers(lock).count(),
                busy == null ? null : busy.holder(),
                busy == null ? null : busy.elsewhere());
    }

    private LockStatus withPermitWaiters(Resource lock, @Nullable LockStatus status) {
        int callers = permits.callers(lock).size();
        return status == null
                ? new LockStatus(lock, null, callers, null)
                : new LockStatus(
                        lock, status.held(), status.waiting() + callers, status.heldElsewhere(), status.elsewhere());
    }

    private static Stream<Waiter> callers(ResourceLock lock) {
        return lock.waiters.queue.stream().filter(waiter -> !(waiter instanceof Placeholder));
    }

    private static boolean isInUse(LockStatus status) {
        return status.held() != null || status.waiting() > 0;
    }

    private static LockStatus.Held held(Grant grant, Moment now) {
        StoredHold hold = grant.storedHold;
        return new LockStatus.Held(
                grant.waiter.holder,
                grant.token(),
                Instant.EPOCH.plus(grant.grantedAt.micros(), ChronoUnit.MICROS),
                Duration.ofNanos(now.nanos() - grant.grantedAt.nanos()),
                hold != null && grant.isHoldDelegatedToStore() ? hold.remaining(now) : grant.storeLease.remaining(now),
                grant.hasEnded() ? LeaseState.RELEASED : grant.state());
    }
}
