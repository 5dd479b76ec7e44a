package io.coordination.lock;

import io.coordination.lock.internal.Hold;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.SystemScheduler;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The default lock manager. It delegates each call to the resource's {@link ResourceLock}, under the lock of its
 * {@link Stripe}.
 */
final class StripedLockManager implements DistributedLockManager, Acquirer.Queues {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private static final int STRIPE_COUNT = 64;

    private final TimeSource time;
    private final Executor executor;
    private final UnaryOperator<Runnable> decorator;
    private final ConfiguredOptions configured;
    private final Duration maxLease;

    private final Tickets tickets;
    private final @Nullable Scheduler ownedScheduler;
    private final LockCounters counters;
    private final Alarm alarm;
    private final EffectRunner runner;
    private final List<Stripe> stripes;
    private final Listeners listeners;
    private final ThreadHolds threads;
    final Acquirer acquirer;
    private final PermitQueues permits;

    private final WakeUps.@Nullable Subscription wakeUps;

    StripedLockManager(LockManagerBuilder builder, LeaseStore store, Tickets tickets) {
        this.time = builder.timeSource;
        this.executor = builder.executor;
        this.decorator = builder.decorator;
        this.configured = new ConfiguredOptions(builder.defaultOptions, builder.namedOptions, builder.optionsKeyMapper);
        this.maxLease = store.longestLease();
        this.tickets = tickets;
        this.listeners = new Listeners(builder.listeners, builder.workListeners, time);
        this.threads = new ThreadHolds(listeners);
        Scheduler scheduler = builder.scheduler != null ? builder.scheduler : new SystemScheduler(time);
        this.ownedScheduler = builder.scheduler != null ? null : scheduler;
        this.counters = new LockCounters(builder.maximumWaiting, builder.maximumResources);
        this.runner = new EffectRunner(store, builder.observers, counters, this::stripe, time);
        this.acquirer = new Acquirer(
                this,
                new LeaseHandle.ManagerContext(
                        time, this::stripe, threads, listeners, new HoldLimit(maxLease), this::toAsyncCallback),
                scheduler);
        this.alarm = new Alarm(scheduler, this::tick);

        this.stripes = Stream.generate(() -> new Stripe(time, tickets, runner::run, alarm, counters))
                .limit(STRIPE_COUNT)
                .toList();
        this.permits = new PermitQueues(
                new PermitQueues.ManagerContext(time, scheduler, tickets, store, counters, runner, this::stripe));

        this.wakeUps = builder.wakeUps == null
                ? null
                : builder.wakeUps.subscribe(resource -> stripe(resource).run(resource, ResourceLock::onWakeUp));
        listeners.all.forEach(listener -> listener.connect(threads));
    }

    @Override
    public Lease acquire(Resource resource, LockOptions options) throws InterruptedException {
        return acquireForWork(() -> acquirer.acquire(resource, configured.resolve(resource, options)));
    }

    @Override
    public Optional<Lease> tryAcquire(Resource resource, LockOptions options) throws InterruptedException {
        try {
            return Optional.of(acquire(resource, options));
        } catch (LockNotAcquiredException refused) {
            // A fence may also be refused for another lock of this thread
            if (refused.reason() == LockNotAcquiredException.Reason.BUSY
                    && refused.resource().equals(resource)) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    private interface Request {
        Lease acquire() throws InterruptedException;
    }

    /** Hands the leases to their caller once the listeners have checked them, and have prepared its thread. */
    private Lease acquireForWork(Request request) throws InterruptedException {
        while (true) {
            Lease lease = request.acquire();
            try {
                if (awaitCheck(lease)) {
                    LeaseHandle.forEach(LeaseHandle.prepareThreadFor(lease, false), handle -> {
                        handle.storeMinimumHold();
                        handle.change(Hold.Kind.CONFINED, Hold.Kind.LOOSE);
                    });
                    return lease;
                }
                LeaseHandle.forEach(lease, LeaseHandle::closeUnused);
            } catch (InterruptedException | RuntimeException | Error ex) {
                LeaseHandle.forEach(lease, LeaseHandle::closeUnused);
                lease.closeAndWait();
                throw ex;
            }
        }
    }

    private boolean awaitCheck(Lease lease) throws InterruptedException {
        var check = listeners.check(LeaseHandle.findGranted(lease), threads.withEnteredOwners());
        try {
            return check.get();
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof RuntimeException refusal ? refusal : new IllegalStateException(failure);
        } finally {
            check.cancel(false);
        }
    }

    @Override
    public CompletableFuture<Lease> acquireAsync(Resource resource, LockOptions options) {
        return acquireAsync(
                resource,
                configured.resolve(resource, options),
                LeaseOwner.enteredByThread(),
                LeaseHandle::storeMinimumHold);
    }

    private CompletableFuture<Lease> acquireAsync(
            Resource resource, LockOptions options, List<LeaseOwner> owners, Consumer<LeaseHandle> onReady) {
        CompletableFuture<Lease> result = new CompletableFuture<>();
        acquirer.acquireAsync(new Caller(resource, options, owners, false, false), onReady, result);
        return result;
    }

    private Runnable decorate(Runnable callback) {
        try {
            return decorator.apply(callback);
        } catch (RuntimeException ex) {
            log.warn("A callback decorator failed, so the callback runs undecorated: {}", ex.toString());
            return callback;
        }
    }

    @Override
    public <T extends @Nullable Object, X extends Exception> T call(
            Resource resource, LockOptions options, LockedBody<T, X> body) throws InterruptedException, X {
        Lease lease = acquire(resource, options);
        try (var _ = lease.enter()) {
            return body.run(lease);
        } finally {
            lease.closeAndWait();
        }
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> callAsync(
            Resource resource, LockOptions options, Function<? super Lease, ? extends CompletionStage<T>> body) {
        return AsyncCall.run(acquireAsync(resource, options), lease -> threads.startAsyncBody(lease, body));
    }

    @Override
    public Lease acquireAll(LockSet locks) throws InterruptedException {
        return acquireForWork(
                () -> BlockingGroupAcquisition.acquire(locks.mapOptions(configured::resolve), time, acquirer::acquire));
    }

    @Override
    public CompletableFuture<Lease> acquireAllAsync(LockSet locks, Map<Resource, Lease> held) {
        List<LeaseOwner> owners = LeaseOwner.enteredByThread();
        return new AsyncGroupAcquisition(
                        locks.mapOptions(configured::resolve),
                        held,
                        time,
                        (resource, options) -> acquireAsync(resource, options, owners, lease -> {}))
                .start();
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> callAllAsync(
            LockSet locks, Function<? super Lease, ? extends CompletionStage<T>> body) {
        return AsyncCall.run(acquireAllAsync(locks), lease -> threads.startAsyncBody(lease, body));
    }

    @Override
    public Optional<Lease> current() {
        return threads.current();
    }

    @Override
    public void ensureHeld() {
        threads.ensureHeld();
    }

    @Override
    public LockOptions optionsFor(Resource resource) {
        return configured.of(resource);
    }

    @Override
    public Optional<LeaseLoss> revoke(Resource resource) {
        return Optional.ofNullable(stripe(resource).step(resource, ResourceLock::revoke));
    }

    @Override
    public CompletableFuture<@Nullable Void> shutDown() {
        counters.shutDown();
        permits.shutDown();
        stripes.forEach(stripe -> stripe.runAll(ResourceLock::shutDown));
        return counters.whenIdle();
    }

    @Override
    public CompletableFuture<@Nullable Void> whenIdle() {
        return counters.whenIdle();
    }

    @Override
    public void close() {
        CompletableFuture<@Nullable Void> unused = shutDown();
        stripes.forEach(stripe -> stripe.runAll(StripedLockManager::releaseIfExiting));
        if (wakeUps != null) {
            wakeUps.close();
        }
        alarm.close();
        permits.close();
        acquirer.blocked.close();
        if (ownedScheduler != null) {
            ownedScheduler.close();
        }
    }

    /**
     * Releases the lease of a thread that has called {@link System#exit} within a {@link LeaseFrame}, because that thread
     * never resumes. A lease without a frame is not released, because it may have been passed to another thread.
     */
    private static void releaseIfExiting(ResourceLock lock, Moment now) {
        Grant grant = lock.held();
        RunningBody work = grant == null ? null : grant.runningBody;
        if (grant != null && work != null && work.isExiting()) {
            lock.onReleased(grant, now);
        }
    }

    @Override
    public CompletableFuture<?> callBackAfter(CompletableFuture<?> outcome, Runnable callback) {
        return outcome.thenRunAsync(decorate(callback), executor);
    }

    private Runnable toAsyncCallback(Runnable task) {
        Runnable decorated = decorate(task);
        return () -> executor.execute(decorated);
    }

    // ---- waiting

    @Override
    public Waiter enqueue(Resource resource, LockOptions requestedOptions) {
        LockOptions options = requestedOptions.lease().compareTo(maxLease) > 0
                ? requestedOptions.withLease(maxLease)
                : requestedOptions;

        if (options.permits() > 1) {
            Permit.requireSpaceForSuffix(resource, options.permits());
            runner.reportPermitsRequested(resource, options.permits());
        }
        Refusal refusal = counters.admit(() -> countWaiters(resource));
        if (refusal == null && options.permits() == 1) {
            return stripe(resource).step(resource, (lock, now) -> acquireStep(lock, options, now));
        }
        Waiter waiter = new Waiter(resource, options, holder(), new Ticket(0, tickets.process()), time.now());
        if (refusal == null) {
            permits.add(waiter);
        } else {
            runner.reject(waiter, refusal, waiter.startedAt);
        }
        return waiter;
    }

    private Waiter acquireStep(ResourceLock lock, LockOptions options, Moment now) {
        if (counters.isShuttingDown()) {
            // The caller was admitted just before shutdown, which may already have processed this stripe.
            lock.shutDown(now);
        }
        return lock.acquire(options, holder(), now);
    }

    private Holder holder() {
        return new Holder(tickets.process(), RunningBody.threadName());
    }

    private int countWaiters(Resource resource) {
        Integer queued = stripe(resource).read(resource, lock -> lock.waiters.queue.size());
        return Math.max(queued == null ? 0 : queued, permits.countCallers(resource));
    }

    @Override
    public void cancel(Waiter waiter) {
        if (waiter.options.permits() > 1) {
            permits.cancel(waiter);
        } else {
            stripe(waiter.resource).run(waiter.resource, (lock, now) -> lock.cancelWait(waiter, now));
        }
    }

    @Override
    public void refuse(Waiter waiter, Refusal refusal) {
        if (waiter.options.permits() > 1) {
            permits.refuse(waiter, refusal);
        } else {
            stripe(waiter.resource).run(waiter.resource, (lock, now) -> lock.refuse(waiter, refusal, now));
        }
    }

    private long tick() {
        return stripes.stream().mapToLong(Stripe::tick).min().orElseThrow();
    }

    private Stripe stripe(Resource resource) {
        // Avoid the low bits, which the stripe's hash map needs to distribute its resources
        return stripes.get((resource.hashCode() * 0x9E3779B9 >>> 16) & STRIPE_COUNT - 1);
    }

    // ---- status: each held permit has its own, and the callers that wait for any permit appear under the lock

    @Override
    public List<LockStatus> locks() {
        Map<Resource, LockStatus> found = new HashMap<>();
        stripes.forEach(stripe -> stripe.forEach((resource, lock) -> found.put(resource, status(resource, lock))));
        permits.locks().forEach(lock -> found.put(lock, withPermitWaiters(lock, found.get(lock))));
        return found.values().stream()
                .filter(StripedLockManager::isInUse)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    @Override
    public Optional<LockStatus> status(Resource resource) {
        LockStatus status = stripe(resource).read(resource, lock -> status(resource, lock));
        return Optional.of(withPermitWaiters(resource, status)).filter(StripedLockManager::isInUse);
    }

    @Override
    public List<Acquisition> acquisitions(Resource resource, int maximum) {
        List<Acquisition> found = new ArrayList<>();
        long now = time.nanos();
        Function<Waiter, Acquisition> toAcquisition =
                waiter -> new Acquisition(waiter.holder, waiter.thread, false, waiter.waitedUntil(now));
        stripe(resource).read(resource, lock -> {
            Grant grant = lock.held();
            if (grant != null && !grant.hasEnded() && maximum > 0) {
                found.add(new Acquisition(grant.waiter.holder, grant.waiter.thread, true, grant.heldUntil(now)));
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

    @Override
    public List<PermitStatus> permits() {
        Map<Resource, PermitStatus> found = new HashMap<>();
        stripes.forEach(stripe -> stripe.forEach((resource, lock) -> {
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
                ? new LockStatus(lock, null, callers, null, null)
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
                grant.grantedAt.instant(),
                grant.heldUntil(now.nanos()),
                hold != null && grant.isHoldDelegatedToStore() ? hold.remaining(now) : grant.storeLease.remaining(now),
                grant.hasEnded() ? LeaseState.RELEASED : grant.state());
    }
}
