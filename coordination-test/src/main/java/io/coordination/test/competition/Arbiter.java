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
 * A lease store that decides between the application and the other instance. The other instance has priority, can
 * revoke the application's leases, and can make the store unavailable to the application.
 */
final class Arbiter implements LeaseStore, WakeUps {

    /** The name of the leadership locks. */
    static final String LEADER = "leader";

    private static final Holder OTHER = new Holder(new ProcessId("other-instance", 1), "as the test says");
    private static final AcquireAnswer TAKEN_AWAY = new AcquireAnswer.TakenAway();

    private final TimeSource time = new SystemTimeSource();
    private final LocalLeaseStore store = new LocalLeaseStore(time);
    private final List<Consumer<? super Resource>> listeners = new CopyOnWriteArrayList<>();
    private final Errands errands = new Errands();
    private final Monitor monitor;

    // Guarded by the monitor
    private final Map<Resource, Tenant> tenants = new HashMap<>();
    private final Set<LeaseRelease> waiting = new HashSet<>();
    private final Map<Resource, HeldLock> others = new HashMap<>();

    /** The locks of which the other instance holds only some permits. It holds all permits of its remaining locks. */
    private final Set<Resource> shared = new HashSet<>();

    private long tickets;
    private boolean isSilent;

    /** A lease held by the application. */
    private static final class Tenant {

        final LeaseRequest request;
        final Consumer<? super AcquireAnswer> reply;
        volatile boolean isOver;

        Tenant(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
            this.request = request;
            this.reply = reply;
        }
    }

    Arbiter(Duration patience) {
        monitor = new Monitor(patience);
        Subscription unused = store.subscribe(this::mayBeFree);
    }

    // ---- calls from the application

    @Override
    public void acquire(LeaseRequest asked, Consumer<? super AcquireAnswer> reply) {
        // Disable the permit search, so that each response concerns the requested resource
        LeaseRequest request = asked.permit() == null ? asked : asked.only(asked.permit());
        LeaseRelease acquisition = new LeaseRelease(request.resource(), request.ticket());
        Tenant tenant = new Tenant(request, reply);
        AcquireAnswer answer = monitor.within(() -> {
            waiting.add(acquisition);
            if (isSilent) {
                return new AcquireAnswer.Unknown(silence());
            }
            HeldLock whole = wholeLockOf(request.resource());
            AcquireAnswer told = whole == null || whole.resource.equals(request.resource())
                    ? ask(request)
                    : new AcquireAnswer.Busy(LockOptions.LONGEST, OTHER.toString());
            if (told instanceof AcquireAnswer.Granted) {
                waiting.remove(acquisition);
                tenants.put(request.resource(), tenant);
            } else {
                giveWay(whole != null ? whole : others.get(request.resource()));
            }
            return told;
        });
        reply.accept(answer);
        if (tenant.isOver) {
            // The revocation may have been reported before the application knew of the grant.
            reply.accept(TAKEN_AWAY);
        }
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        if (monitor.within(() -> isSilent)) {
            reply.accept(new RenewAnswer.Unknown(silence()));
        } else {
            store.renew(request, reply);
        }
    }

    /** Also works during an outage, so that the lock is free afterwards. */
    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        store.release(resource, ticket, reply);
        monitor.change(() -> {
            waiting.remove(new LeaseRelease(resource, ticket));
            tenants.computeIfPresent(
                    resource, (key, tenant) -> tenant.request.ticket().equals(ticket) ? null : tenant);
        });
    }

    @Override
    public Subscription subscribe(Consumer<? super Resource> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    private void mayBeFree(Resource resource) {
        listeners.forEach(listener -> listener.accept(resource));
    }

    private AcquireAnswer ask(LeaseRequest request) {
        AtomicReference<@Nullable AcquireAnswer> answer = new AtomicReference<>();
        store.acquire(request, answer::set);
        return Objects.requireNonNull(answer.get(), "The local store must respond synchronously.");
    }

    private @Nullable HeldLock wholeLockOf(Resource permit) {
        Resource lock = Permits.lockOf(permit);
        return shared.contains(lock) ? null : others.get(lock);
    }

    private Set<Resource> wanted() {
        return waiting.stream().map(LeaseRelease::resource).collect(Collectors.toSet());
    }

    private static Throwable silence() {
        return new IllegalStateException("the test has disconnected the application from the store");
    }

    // ---- calls from the other instance

    /** Acquires the lock once the application has released it. */
    HeldLock hold(Resource resource) {
        return take(resource, true, () -> {
            awaitReleaseOf(resource);
            shared.remove(resource);
        });
    }

    /** Acquires the permits once the application has released all permits of the lock. */
    void holdPermits(Resource lock, int count) {
        List<Resource> permits = Permits.first(count, lock);
        releaseAll(lock);
        monitor.change(() -> {
            awaitReleaseOf(lock);
            shared.add(lock);
            permits.forEach(permit -> others.put(permit, claim(permit, List.of(), true)));
        });
    }

    private void awaitReleaseOf(Resource lock) {
        if (!monitor.await(() -> tenants.keySet().stream().noneMatch(Permits.of(lock)))) {
            throw new IllegalStateException("The application holds the lock " + lock + " and does not release it, so the other instance cannot hold it." + " Let the other instance hold the lock before the application requests it, or take it away.");
        }
    }

    /** Takes the lock away once the application holds it. */
    HeldLock takeAway(Resource resource) {
        return take(resource, true, () -> {
            if (!monitor.await(
                    () -> tenants.keySet().stream().anyMatch(Permits.of(resource)) || wholeLockOf(resource) != null)) {
                throw new IllegalStateException("The application does not hold the lock " + resource + ", so the other instance cannot take it away. The application holds " + TakenLocks.inWords(tenants.keySet()) + ". Take it away while the method runs: from code that the method calls, or on another" + " thread.");
            }
            shared.remove(resource);
        });
    }

    /** Takes the lock from any holder. The application may wait for it. */
    HeldLock seize(Resource resource) {
        return take(resource, false, () -> {});
    }

    private HeldLock take(Resource resource, boolean isKept, Runnable precondition) {
        List<Tenant> losers = new ArrayList<>();
        HeldLock held = monitor.within(() -> {
            precondition.run();
            tenants.keySet().stream()
                    .filter(Permits.of(resource))
                    .toList()
                    .forEach(each -> losers.add(tenants.remove(each)));
            losers.forEach(loser -> loser.isOver = true);
            HeldLock taken = others.computeIfAbsent(resource, free -> claim(resource, losers, isKept));
            evict(losers);
            return taken;
        });
        losers.forEach(loser -> loser.reply.accept(TAKEN_AWAY));
        return held;
    }

    private void evict(List<Tenant> losers) {
        losers.forEach(loser -> store.release(loser.request.resource(), loser.request.ticket(), released -> {}));
    }

    private HeldLock claim(Resource resource, List<Tenant> losers, boolean isKept) {
        // This ticket is earlier than all of the application's tickets, so it is served next.
        Ticket ticket = new Ticket(++tickets, OTHER.process());
        LeaseRequest request = new LeaseRequest(resource, ticket, LockOptions.LONGEST, OTHER, time.now());
        AcquireAnswer answer = ask(request);
        if (!losers.isEmpty()) {
            evict(losers);
            answer = ask(request);
        }
        if (answer instanceof AcquireAnswer.Granted granted) {
            FencingToken token = new FencingToken(granted.tokenBase() * FencingToken.BLOCK);
            return new HeldLock(resource, ticket, token, isKept, this);
        }
        throw new IllegalStateException("The other instance could not acquire the lock " + resource + ": " + answer);
    }

    void release(HeldLock held) {
        if (monitor.within(() -> others.remove(held.resource, held))) {
            store.release(held.resource, held.ticket, released -> {});
            // The store does not know the waiters for the lock's other permits
            monitor.within(this::wanted).stream()
                    .filter(Permits.of(held.resource))
                    .forEach(this::mayBeFree);
        }
    }

    /** Releases a lock and all its permits. */
    void releaseAll(Resource lock) {
        monitor.within(() -> List.copyOf(others.values())).stream()
                .filter(held -> Permits.of(lock).test(held.resource))
                .forEach(this::release);
        monitor.change(() -> shared.remove(lock));
    }

    /** Releases the lock as soon as the application waits for it, after running a final action. */
    void lend(HeldLock held, Executable last) {
        monitor.change(() -> {
            held.isKept = false;
            held.lastDeed = last;
            if (wanted().stream().anyMatch(Permits.of(held.resource))) {
                giveWay(held);
            }
        });
    }

    private void giveWay(@Nullable HeldLock held) {
        Executable last = held == null ? null : held.lastDeed;
        if (held != null && last != null) {
            held.lastDeed = null;
            errands.begin(() -> {
                try {
                    last.execute();
                } finally {
                    release(held);
                }
            });
        }
    }

    /** Makes the store unavailable to the application. */
    void fallSilent() {
        monitor.change(() -> isSilent = true);
    }

    /** Ends the outage, and wakes all waiters. */
    void speakAgain() {
        Set<Resource> wanted = monitor.within(() -> {
            isSilent = false;
            return wanted();
        });
        wanted.forEach(this::mayBeFree);
    }

    /** Releases all locks of the other instance, and waits for its running tasks. */
    void end() {
        monitor.within(() -> List.copyOf(others.values())).forEach(this::release);
        monitor.change(shared::clear);
        errands.end();
    }

    // ---- queries

    /**
     * Returns whether the application would wait for a lock that the test will not release. Waits for leadership block
     * no caller, and are not counted.
     */
    boolean isWaitInVain(Resource resource, int permits) {
        return monitor.within(() -> {
            if (shared.contains(resource)) {
                return isSilent || others.keySet().containsAll(Permits.first(permits, resource));
            }
            HeldLock held = others.get(resource);
            return held != null ? held.isKept : isSilent && !resource.name().equals(LEADER);
        });
    }

    Set<Resource> heldByApplication() {
        return monitor.within(() -> Set.copyOf(tenants.keySet()));
    }
}
