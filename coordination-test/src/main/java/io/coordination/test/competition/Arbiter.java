package io.coordination.test.competition;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Holder;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/**
 * Arbitrates between the application and the other instance. That one goes first, may take away what the application has, and may
 * leave it without an answer.
 */
final class Arbiter implements LeaseStore, WakeUps {

    /** The name of the locks of leaders. */
    static final String LEADER = "leader";

    private static final Holder OTHER = new Holder(new ProcessId("other-instance", 1), "as the test says");
    private static final AcquireAnswer TAKEN_AWAY = new AcquireAnswer.TakenAway();

    private final TimeSource time = new SystemTimeSource();
    private final LocalLeaseStore store = new LocalLeaseStore(time);
    private final List<Consumer<? super Resource>> listeners = new CopyOnWriteArrayList<>();
    private final Errands errands = new Errands();
    private final Monitor monitor;

    // Within the monitor
    private final Map<Resource, Tenant> tenants = new HashMap<>();
    private final Map<Ticket, Resource> waiting = new HashMap<>();
    private final Map<Resource, HeldLock> others = new HashMap<>();
    private long tickets;
    private boolean isSilent;

    /** A lease of the application. */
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

    // ---- calls of the application

    @Override
    public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
        Tenant tenant = new Tenant(request, reply);
        AcquireAnswer answer = monitor.within(() -> {
            waiting.put(request.ticket(), request.resource());
            if (isSilent) {
                return new AcquireAnswer.Unknown(silence());
            }
            AcquireAnswer told = ask(request);
            if (told instanceof AcquireAnswer.Granted) {
                waiting.remove(request.ticket());
                tenants.put(request.resource(), tenant);
            } else {
                giveWay(others.get(request.resource()));
            }
            return told;
        });
        reply.accept(answer);
        if (tenant.isOver) {
            // That may have been said before the application knew of the grant.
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
            waiting.remove(ticket);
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
        return Objects.requireNonNull(answer.get(), "answers in the call");
    }

    private static Throwable silence() {
        return new IllegalStateException("the test has cut the application off");
    }

    // ---- calls of the other instance

    /** Once the application has given it back. */
    HeldLock hold(Resource resource) {
        return take(resource, true, () -> {
            if (!monitor.await(() -> !tenants.containsKey(resource))) {
                throw new IllegalStateException("The application has the lock " + resource
                        + " and does not give it back, so the other instance cannot hold it."
                        + " Let it hold the lock before the application wants it, or take it away.");
            }
        });
    }

    /** Once the application has it. */
    HeldLock takeAway(Resource resource) {
        return take(resource, true, () -> {
            if (!monitor.await(() -> tenants.containsKey(resource) || others.containsKey(resource))) {
                throw new IllegalStateException("The application does not have the lock " + resource
                        + ", so the other instance cannot take it away. The application has "
                        + TakenLocks.inWords(tenants.keySet())
                        + ". Take it away while the method runs: in something that it calls, or on another thread.");
            }
        });
    }

    /** Takes the lock from any holder. The application may wait for it. */
    HeldLock seize(Resource resource) {
        return take(resource, false, () -> {});
    }

    private HeldLock take(Resource resource, boolean isKept, Runnable precondition) {
        AtomicReference<@Nullable Tenant> former = new AtomicReference<>();
        HeldLock held = monitor.within(() -> {
            precondition.run();
            return others.computeIfAbsent(resource, free -> {
                former.set(tenants.remove(resource));
                return evict(former.get(), resource, isKept);
            });
        });
        Tenant loser = former.get();
        if (loser != null) {
            loser.reply.accept(TAKEN_AWAY);
        }
        return held;
    }

    private HeldLock evict(@Nullable Tenant tenant, Resource resource, boolean isKept) {
        // Earlier than all that the application has: it is the next one.
        Ticket ticket = new Ticket(++tickets, OTHER.process());
        LeaseRequest request = new LeaseRequest(resource, ticket, LockOptions.LONGEST, OTHER, time.now());
        AcquireAnswer answer = ask(request);
        if (tenant != null) {
            tenant.isOver = true;
            store.release(resource, tenant.request.ticket(), released -> {});
            answer = ask(request);
        }
        if (answer instanceof AcquireAnswer.Granted granted) {
            FencingToken token = new FencingToken(granted.tokenBase() * FencingToken.BLOCK);
            return new HeldLock(resource, ticket, token, isKept, this);
        }
        throw new IllegalStateException("The other instance was not given the lock " + resource + ": " + answer);
    }

    void release(HeldLock held) {
        if (monitor.within(() -> others.remove(held.resource, held))) {
            store.release(held.resource, held.ticket, released -> {});
        }
    }

    /** Gives the lock back when the application waits for it, after a last deed. */
    void lend(HeldLock held, Executable last) {
        monitor.change(() -> {
            held.isKept = false;
            held.lastDeed = last;
            if (waiting.containsValue(held.resource)) {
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

    /** From now on the application gets no answer. */
    void fallSilent() {
        monitor.change(() -> isSilent = true);
    }

    /** Ends the outage, and wakes all waiters. */
    void speakAgain() {
        Set<Resource> wanted = monitor.within(() -> {
            isSilent = false;
            return Set.copyOf(waiting.values());
        });
        wanted.forEach(this::mayBeFree);
    }

    /** Gives back what the other instance has, and waits for what it still does. */
    void end() {
        monitor.within(() -> List.copyOf(others.values())).forEach(this::release);
        errands.end();
    }

    // ---- queries

    /** Whether the application would wait for longer than the test lets it. Waits for leadership block no caller, and do not count. */
    boolean isWaitInVain(Resource resource) {
        return monitor.within(() -> {
            HeldLock held = others.get(resource);
            return held != null ? held.isKept : isSilent && !resource.name().equals(LEADER);
        });
    }

    @Nullable
    HeldLock heldByOther(Resource resource) {
        return monitor.<@Nullable HeldLock>within(() -> others.get(resource));
    }

    Set<Resource> heldByApplication() {
        return monitor.within(() -> Set.copyOf(tenants.keySet()));
    }
}
