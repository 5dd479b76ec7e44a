package io.coordination.test.competition;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRelease;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.lock.LockOptions;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.lock.WakeUps;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/**
 * A lease store that the application and the other instance compete for. The other instance has priority, can revoke
 * the application's leases, and can make the store unavailable to the application.
 */
final class CompetingLeaseStore implements LeaseStore, WakeUps {

    /** The name of the leadership locks. */
    static final String LEADER_LOCK_NAME = "leader";

    private static final Holder OTHER_HOLDER = new Holder(new ProcessId("other-instance", 1), "as the test says");
    private static final AcquireAnswer TAKEN_AWAY = new AcquireAnswer.TakenAway();

    private final TimeSource time = new SystemTimeSource();
    private final LocalLeaseStore store = new LocalLeaseStore(time);
    private final List<Consumer<? super Resource>> listeners = new CopyOnWriteArrayList<>();
    private final BackgroundTasks tasks = new BackgroundTasks();
    private final Monitor monitor;

    // Guarded by the monitor
    private final Map<Resource, ApplicationLease> applicationLeases = new HashMap<>();
    private final Set<LeaseRelease> pendingAcquisitions = new HashSet<>();
    private final Map<Resource, HeldLock> otherInstanceLocks = new HashMap<>();

    /**
     * The locks of which the other instance holds only some permits. For every other lock that it holds, it holds all
     * permits.
     */
    private final Set<Resource> partiallyHeld = new HashSet<>();

    private long ticketCounter;
    private boolean isDisconnected;

    /** A lease held by the application. */
    private static final class ApplicationLease {

        final LeaseRequest request;
        final Consumer<? super AcquireAnswer> reply;
        volatile boolean isRevoked;

        ApplicationLease(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
            this.request = request;
            this.reply = reply;
        }
    }

    CompetingLeaseStore(Duration timeout) {
        monitor = new Monitor(timeout);
        store.subscribe(this::notifyListeners);
    }

    // ---- calls from the application

    @Override
    public void acquire(LeaseRequest original, Consumer<? super AcquireAnswer> reply) {
        // Request one exact permit instead of any free one, so that each response concerns the requested resource
        LeaseRequest request = original.permit() == null ? original : original.only(original.permit());
        LeaseRelease acquisition = new LeaseRelease(request.resource(), request.ticket());
        ApplicationLease lease = new ApplicationLease(request, reply);
        AcquireAnswer answer = monitor.call(() -> {
            pendingAcquisitions.add(acquisition);
            if (isDisconnected) {
                return new AcquireAnswer.Unknown(createOutageException());
            }
            HeldLock wholeLock = findFullyHeldLock(request.resource());
            AcquireAnswer result = wholeLock == null || wholeLock.resource.equals(request.resource())
                    ? acquireFromStore(request)
                    : new AcquireAnswer.Busy(LockOptions.LONGEST, OTHER_HOLDER.toString());
            if (result instanceof AcquireAnswer.Granted) {
                pendingAcquisitions.remove(acquisition);
                applicationLeases.put(request.resource(), lease);
            } else {
                handOverIfRequested(wholeLock != null ? wholeLock : otherInstanceLocks.get(request.resource()));
            }
            return result;
        });
        reply.accept(answer);
        if (lease.isRevoked) {
            // The revocation may have been reported before the application knew of the grant.
            reply.accept(TAKEN_AWAY);
        }
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        if (monitor.call(() -> isDisconnected)) {
            reply.accept(new RenewAnswer.Unknown(createOutageException()));
        } else {
            store.renew(request, reply);
        }
    }

    /** Releases a lease, even during a simulated outage, so that the lock is free afterwards. */
    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        store.release(resource, ticket, reply);
        monitor.run(() -> {
            pendingAcquisitions.remove(new LeaseRelease(resource, ticket));
            applicationLeases.computeIfPresent(
                    resource, (key, lease) -> lease.request.ticket().equals(ticket) ? null : lease);
        });
    }

    @Override
    public Subscription subscribe(Consumer<? super Resource> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    private void notifyListeners(Resource resource) {
        listeners.forEach(listener -> listener.accept(resource));
    }

    private AcquireAnswer acquireFromStore(LeaseRequest request) {
        AtomicReference<@Nullable AcquireAnswer> answer = new AtomicReference<>();
        store.acquire(request, answer::set);
        return Objects.requireNonNull(answer.get(), "The local store must respond synchronously.");
    }

    private @Nullable HeldLock findFullyHeldLock(Resource permit) {
        Resource lock = Permits.lockOf(permit);
        return partiallyHeld.contains(lock) ? null : otherInstanceLocks.get(lock);
    }

    private Set<Resource> awaitedResources() {
        return pendingAcquisitions.stream().map(LeaseRelease::resource).collect(Collectors.toSet());
    }

    private static Throwable createOutageException() {
        return new IllegalStateException("the test has disconnected the application from the store");
    }

    // ---- calls from the other instance

    /** Acquires the lock once the application has released it. */
    HeldLock hold(Resource resource) {
        return acquireForOtherInstance(resource, true, () -> {
            awaitRelease(resource);
            partiallyHeld.remove(resource);
        });
    }

    /** Acquires the permits once the application has released all permits of the lock. */
    void holdPermits(Resource lock, int count) {
        List<Resource> permits = Permits.firstPermits(count, lock);
        releaseAll(lock);
        monitor.run(() -> {
            awaitRelease(lock);
            partiallyHeld.add(lock);
            permits.forEach(permit -> otherInstanceLocks.put(permit, claim(permit, List.of(), true)));
        });
    }

    private void awaitRelease(Resource lock) {
        if (!monitor.await(() -> applicationLeases.keySet().stream().noneMatch(Permits.matcher(lock)))) {
            throw new IllegalStateException("The application holds the lock " + lock
                    + " and does not release it, so the other instance cannot hold it."
                    + " Let the other instance hold the lock before the application requests it, or take it away.");
        }
    }

    /** Waits until the application holds the lock, then revokes its lease and acquires the lock. */
    HeldLock takeAway(Resource resource) {
        return acquireForOtherInstance(resource, true, () -> {
            if (!monitor.await(() -> applicationLeases.keySet().stream().anyMatch(Permits.matcher(resource))
                    || findFullyHeldLock(resource) != null)) {
                throw new IllegalStateException("The application does not hold the lock " + resource
                        + ", so the other instance cannot take it away. The application holds "
                        + LockRecorder.describe(applicationLeases.keySet())
                        + ". Take it away while the method runs: from code that the method calls, or on another"
                        + " thread.");
            }
            partiallyHeld.remove(resource);
        });
    }

    /** Acquires the lock, revoking the lease of any holder. The application may wait for the lock. */
    HeldLock forceAcquire(Resource resource) {
        return acquireForOtherInstance(resource, false, () -> {});
    }

    private HeldLock acquireForOtherInstance(Resource resource, boolean failFast, Runnable precondition) {
        List<ApplicationLease> revokedLeases = new ArrayList<>();
        HeldLock held = monitor.call(() -> {
            precondition.run();
            applicationLeases.keySet().stream()
                    .filter(Permits.matcher(resource))
                    .toList()
                    .forEach(leased -> revokedLeases.add(applicationLeases.remove(leased)));
            revokedLeases.forEach(revoked -> revoked.isRevoked = true);
            HeldLock taken =
                    otherInstanceLocks.computeIfAbsent(resource, key -> claim(resource, revokedLeases, failFast));
            evict(revokedLeases);
            return taken;
        });
        revokedLeases.forEach(revoked -> revoked.reply.accept(TAKEN_AWAY));
        return held;
    }

    private void evict(List<ApplicationLease> revokedLeases) {
        revokedLeases.forEach(
                revoked -> store.release(revoked.request.resource(), revoked.request.ticket(), released -> {}));
    }

    private HeldLock claim(Resource resource, List<ApplicationLease> revokedLeases, boolean failFast) {
        // A ticket is a position in the queue. This one is earlier than all of the application's, so it is served next.
        Ticket ticket = new Ticket(++ticketCounter, OTHER_HOLDER.process());
        LeaseRequest request = new LeaseRequest(resource, ticket, LockOptions.LONGEST, OTHER_HOLDER, time.now());
        AcquireAnswer answer = acquireFromStore(request);
        if (!revokedLeases.isEmpty()) {
            evict(revokedLeases);
            answer = acquireFromStore(request);
        }
        if (answer instanceof AcquireAnswer.Granted granted) {
            FencingToken token = new FencingToken(granted.tokenBase() * FencingToken.BLOCK);
            return new HeldLock(resource, ticket, token, failFast, this);
        }
        throw new IllegalStateException("The other instance could not acquire the lock " + resource + ": " + answer);
    }

    void release(HeldLock held) {
        if (monitor.call(() -> otherInstanceLocks.remove(held.resource, held))) {
            store.release(held.resource, held.ticket, released -> {});
            // The store does not know the waiters for the lock's other permits
            monitor.call(this::awaitedResources).stream()
                    .filter(Permits.matcher(held.resource))
                    .forEach(this::notifyListeners);
        }
    }

    /** Releases a lock and all its permits. */
    void releaseAll(Resource lock) {
        monitor.call(() -> List.copyOf(otherInstanceLocks.values())).stream()
                .filter(held -> Permits.matcher(lock).test(held.resource))
                .forEach(this::release);
        monitor.run(() -> partiallyHeld.remove(lock));
    }

    /** Releases the lock as soon as the application waits for it, after running a final action. */
    void releaseWhenRequested(HeldLock held, Executable beforeRelease) {
        monitor.run(() -> {
            held.failFast = false;
            held.beforeRelease = beforeRelease;
            if (awaitedResources().stream().anyMatch(Permits.matcher(held.resource))) {
                handOverIfRequested(held);
            }
        });
    }

    private void handOverIfRequested(@Nullable HeldLock held) {
        Executable beforeRelease = held == null ? null : held.beforeRelease;
        if (held != null && beforeRelease != null) {
            held.beforeRelease = null;
            tasks.start(() -> {
                try {
                    beforeRelease.execute();
                } finally {
                    release(held);
                }
            });
        }
    }

    /** Makes the store unavailable to the application. */
    void disconnect() {
        monitor.run(() -> isDisconnected = true);
    }

    /** Ends the outage, and wakes all waiters. */
    void reconnect() {
        Set<Resource> awaitedResources = monitor.call(() -> {
            isDisconnected = false;
            return awaitedResources();
        });
        awaitedResources.forEach(this::notifyListeners);
    }

    /** Releases all locks of the other instance, and waits for its running tasks. */
    void reset() {
        monitor.call(() -> List.copyOf(otherInstanceLocks.values())).forEach(this::release);
        monitor.run(partiallyHeld::clear);
        tasks.awaitAll();
    }

    // ---- queries

    /**
     * Returns whether the application would wait for a lock that the test will not release. Waits for leadership block
     * no caller, and are not counted.
     */
    boolean isWaitFutile(Resource resource, int permits) {
        return monitor.call(() -> {
            if (partiallyHeld.contains(resource)) {
                return isDisconnected
                        || otherInstanceLocks.keySet().containsAll(Permits.firstPermits(permits, resource));
            }
            HeldLock held = otherInstanceLocks.get(resource);
            return held != null
                    ? held.failFast
                    : isDisconnected && !resource.name().equals(LEADER_LOCK_NAME);
        });
    }

    Set<Resource> heldByApplication() {
        return monitor.call(() -> Set.copyOf(applicationLeases.keySet()));
    }
}
