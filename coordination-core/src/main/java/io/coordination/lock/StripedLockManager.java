package io.coordination.lock;

import io.coordination.lock.internal.WaitTracer;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.SystemScheduler;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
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
final class StripedLockManager implements DistributedLockManager {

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
    private final @Nullable WaitTracer waitTracer;
    private final Alarm alarm;
    private final EffectRunner runner;
    private final Stripe[] stripes = new Stripe[STRIPE_COUNT];
    private final ThreadFrames frames;
    final BlockedHolders blockedHolders;
    private final PermitQueues permits;

    private final GuardedLeases guardedLeases;
    private final AtomicBoolean hasSharedLeases = new AtomicBoolean();
    private final LeaseHandle.ManagerContext handleContext;

    private final WakeUps.@Nullable Subscription wakeUps;

    StripedLockManager(LockManagerBuilder builder, LeaseStore store, Tickets tickets) {
        this.time = builder.timeSource;
        this.executor = builder.executor;
        this.decorator = builder.decorator;
        this.configured = new ConfiguredOptions(builder.defaultOptions, builder.namedOptions, builder.optionsKeyMapper);
        this.maxLease = store.longestLease();
        this.tickets = tickets;
        this.frames = new ThreadFrames(builder.workListeners);
        this.waitTracer = builder.waitTracer;
        this.guardedLeases = new GuardedLeases(builder.guard);
        Scheduler scheduler = builder.scheduler != null ? builder.scheduler : new SystemScheduler(time);
        this.ownedScheduler = builder.scheduler != null ? null : scheduler;
        this.counters = new LockCounters(builder.maximumWaiting, builder.maximumResources);
        this.runner = new EffectRunner(store, builder.observers, counters, this::stripe, time);
        this.handleContext = new LeaseHandle.ManagerContext(
                time,
                this::stripe,
                frames,
                hasSharedLeases,
                new WorkListeners(builder.workListeners, builder.fencing, time),
                new HoldLimit(maxLease),
                this::toAsyncCallback);
        if (builder.fencing != null) {
            builder.fencing.connect(frames);
        }
        this.alarm = new Alarm(scheduler, this::tick);
        this.blockedHolders =
                new BlockedHolders(time, scheduler, resource -> stripe(resource).read(resource, ResourceLock::held));

        Arrays.setAll(stripes, i -> new Stripe(time, tickets, runner::run, alarm, counters));
        this.permits = new PermitQueues(
                new PermitQueues.ManagerContext(time, scheduler, tickets, store, counters, runner, this::stripe));

        this.wakeUps = builder.wakeUps == null
                ? null
                : builder.wakeUps.subscribe(
                        resource -> stripe(resource).stepIfPresent(resource, ResourceLock::onWakeUp));
    }

    @Override
    public Lease acquire(Resource resource, LockOptions options) throws InterruptedException {
        return prepareForWork(doAcquire(resource, configured.resolve(resource, options)));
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

    /** Enters a lease that an operation keeps for the calling thread, or returns null if there is none. */
    private @Nullable Lease enterShared(Resource resource, int permits, boolean isBlocking) {
        for (GrantUsers users : findUsers(resource, permits)) {
            Lease entered = users.tryEnter(isBlocking);
            if (entered != null) {
                return entered;
            }
        }
        return null;
    }

    private List<GrantUsers> findUsers(Resource resource, int permits) {
        List<GrantUsers> found = new ArrayList<>(0);
        for (int i = 0; i < permits && hasSharedLeases.get(); i++) {
            Resource candidate = permits == 1 ? resource : new Permit(resource, i, permits).resource();
            Grant grant = stripe(candidate).read(candidate, ResourceLock::held);
            if (grant != null && grant.users != null) {
                found.add(grant.users);
            }
        }
        return found;
    }

    private Lease doAcquire(Resource resource, LockOptions options) throws InterruptedException {
        Lease reentered = frames.reenter(resource);
        Lease entered = reentered == null ? enterShared(resource, options.permits(), true) : reentered;
        return entered == null ? await(beginAcquisition(resource, options)) : entered;
    }

    private Lease prepareForWork(Lease lease) throws InterruptedException {
        try {
            guardedLeases.awaitCheck(lease);
            LeaseHandle.forEach(LeaseHandle.prepareThreadFor(lease), LeaseHandle::storeMinimumHold);
            return lease;
        } catch (InterruptedException | RuntimeException | Error ex) {
            LeaseHandle.forEach(lease, LeaseHandle::closeUnused);
            lease.closeAndWait();
            throw ex;
        }
    }

    @Override
    public CompletableFuture<Lease> acquireAsync(Resource resource, LockOptions options) {
        return doAcquireAsync(resource, configured.resolve(resource, options), LeaseHandle::storeMinimumHold);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the outcome of each stage added here is propagated to the result
    private CompletableFuture<Lease> doAcquireAsync(
            Resource resource, LockOptions options, Consumer<LeaseHandle> onReady) {
        Lease shared = enterShared(resource, options.permits(), false);
        if (shared != null) {
            return CompletableFuture.completedFuture(shared);
        }
        Waiter waiter = beginAcquisition(resource, options);
        CompletableFuture<Lease> result = new CompletableFuture<>();
        if (waiter.isDone()) {
            completeAcquisition(waiter, result, onReady);
        } else {
            waiter.thenRunAsync(decorate(() -> completeAcquisition(waiter, result, onReady)), executor)
                    .whenComplete((done, rejected) -> {
                        if (rejected != null) {
                            cancelWait(waiter);
                            result.completeExceptionally(rejected);
                        }
                    });
        }
        result.whenComplete((lease, failure) -> {
            if (result.isCancelled()) {
                cancelWait(waiter);
            }
        });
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
    @SuppressWarnings("try") // the frame variable exists only to be closed
    public <T extends @Nullable Object, X extends Exception> T call(
            Resource resource, LockOptions options, LockedBody<T, X> body) throws InterruptedException, X {
        Lease lease = acquire(resource, options);
        try (LeaseFrame frame = lease.enter()) {
            return body.run(lease);
        } finally {
            lease.closeAndWait();
        }
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> callAsync(
            Resource resource, LockOptions options, Function<? super Lease, ? extends CompletionStage<T>> body) {
        return AsyncCall.run(acquireAsync(resource, options), lease -> frames.startAsyncBody(lease, body));
    }

    @Override
    public Lease acquireAll(LockSet locks) throws InterruptedException {
        return prepareForWork(
                BlockingGroupAcquisition.acquire(locks.mapOptions(configured::resolve), time, this::doAcquire));
    }

    @Override
    public CompletableFuture<Lease> acquireAllAsync(LockSet locks, Map<Resource, Lease> held) {
        return new AsyncGroupAcquisition(
                        locks.mapOptions(configured::resolve),
                        held,
                        time,
                        (resource, options) -> doAcquireAsync(resource, options, lease -> {}))
                .start();
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> callAllAsync(
            LockSet locks, Function<? super Lease, ? extends CompletionStage<T>> body) {
        return AsyncCall.run(acquireAllAsync(locks), lease -> frames.startAsyncBody(lease, body));
    }

    @Override
    public Optional<Lease> current() {
        return Optional.ofNullable(frames.innermost());
    }

    @Override
    public void ensureHeld() {
        frames.ensureHeld();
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
        for (Stripe stripe : stripes) {
            stripe.shutDown();
        }
        return counters.whenIdle();
    }

    @Override
    public CompletableFuture<@Nullable Void> whenIdle() {
        return counters.whenIdle();
    }

    @Override
    public void close() {
        CompletableFuture<@Nullable Void> unused = shutDown();
        for (Stripe stripe : stripes) {
            stripe.releaseLeasesOfExitingThreads();
        }
        if (wakeUps != null) {
            wakeUps.close();
        }
        alarm.close();
        permits.close();
        blockedHolders.close();
        if (ownedScheduler != null) {
            ownedScheduler.close();
        }
    }

    private Runnable toAsyncCallback(Runnable task) {
        Runnable decorated = decorate(task);
        return () -> executor.execute(decorated);
    }

    // ---- waiting

    private Lease await(Waiter waiter) throws InterruptedException {
        waiter.thread = RunningBody.thread();
        try {
            Lease entered = awaitTurn(waiter);
            if (entered != null) {
                cancelWait(waiter);
                return entered;
            }
            WaitOutcome outcome = awaitOutcome(waiter);
            if (outcome instanceof Refusal refusal && waitsForOwnLease(waiter)) {
                outcome = refusal.withBottleneck("This thread has acquired it before, and has not closed that lease."
                        + " Use that lease, or make the lock reentrant with run, call or Lease.enter().");
            }
            LeaseHandle lease = toLeaseOrThrow(waiter, outcome);
            lease.assignToCallingThread();
            return lease;
        } catch (InterruptedException interrupted) {
            cancelWait(waiter);
            throw interrupted;
        } catch (ExecutionException unexpected) {
            throw new IllegalStateException("A wait must not complete exceptionally", unexpected);
        }
    }

    private boolean waitsForOwnLease(Waiter waiter) {
        Grant held = stripe(waiter.resource).read(waiter.resource, ResourceLock::held);
        return held != null
                && held.isWithoutFrame
                && !held.hasEnded()
                && Objects.equals(held.waiter.thread, waiter.thread);
    }

    @SuppressWarnings("try") // the registration variable exists only to be closed
    private WaitOutcome awaitOutcome(Waiter waiter) throws InterruptedException, ExecutionException {
        Consumer<Refusal> refuse = refusal -> refuse(waiter, refusal);
        if (waiter.isDone() || waiter.isSingleAttempt() || !frames.mayHoldLease()) {
            return guardedLeases.awaitOutcome(waiter, refuse);
        }
        frames.publish();
        try (var blocked = blockedHolders.add(waiter, PermitQueues.candidateResources(waiter), refuse)) {
            return guardedLeases.awaitOutcome(waiter, refuse);
        }
    }

    /** Enters a lease of the caller's saga or transaction once its other work has left it. No release would come. */
    private @Nullable Lease awaitTurn(Waiter waiter) throws InterruptedException, ExecutionException {
        int permits = waiter.options.permits();
        while (!waiter.isDone()
                && findUsers(waiter.resource, permits).stream().anyMatch(GrantUsers::includesCallingThread)) {
            try {
                waiter.get(2, TimeUnit.MILLISECONDS);
            } catch (TimeoutException stillWaiting) {
                Lease entered = enterShared(waiter.resource, permits, true);
                if (entered != null) {
                    return entered;
                }
            }
        }
        return null;
    }

    private Waiter beginAcquisition(Resource resource, LockOptions options) {
        Waiter waiter = enqueue(resource, options);
        if (waitTracer != null) {
            waiter.trace(waitTracer);
        }
        return waiter;
    }

    private Waiter enqueue(Resource resource, LockOptions requestedOptions) {
        LockOptions options = requestedOptions.lease().compareTo(maxLease) > 0
                ? requestedOptions.withLease(maxLease)
                : requestedOptions;

        if (options.permits() > 1) {
            Permit.requireSpaceForSuffix(resource, options.permits());
            runner.reportPermitsRequested(resource, options.permits());
        }
        Refusal refusal = counters.admit();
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

    private void completeAcquisition(Waiter waiter, CompletableFuture<Lease> result, Consumer<LeaseHandle> onReady) {
        try {
            guardedLeases.complete(result, toLeaseOrThrow(waiter, waiter.join()), onReady);
        } catch (LockNotAcquiredException refused) {
            result.completeExceptionally(refused);
        }
    }

    private LeaseHandle toLeaseOrThrow(Waiter waiter, WaitOutcome outcome) {
        if (outcome instanceof Refusal refusal) {
            Duration waited = Duration.ofNanos(Math.max(0, time.nanos() - waiter.startedAt.nanos()));
            throw refusal.deadlock() == null
                    ? new LockNotAcquiredException(
                            waiter.resource, refusal.withSingleAttempt(waiter.isSingleAttempt()), waited)
                    : new LockDeadlockException(waiter.resource, refusal, waited);
        }
        return new LeaseHandle((Grant) outcome, handleContext);
    }

    private void cancelWait(Waiter waiter) {
        waiter.onCancelled();
        if (waiter.options.permits() > 1) {
            permits.cancel(waiter);
        } else {
            stripe(waiter.resource).stepIfPresent(waiter.resource, (lock, now) -> lock.cancelWait(waiter, now));
        }
    }

    private void refuse(Waiter waiter, Refusal refusal) {
        if (waiter.options.permits() > 1) {
            permits.refuse(waiter, refusal);
        } else {
            stripe(waiter.resource).stepIfPresent(waiter.resource, (lock, now) -> lock.refuse(waiter, refusal, now));
        }
    }

    private long tick() {
        long next = Alarm.NEVER;
        for (Stripe stripe : stripes) {
            next = Math.min(next, stripe.tick());
        }
        return next;
    }

    private Stripe stripe(Resource resource) {
        // Avoid the low bits, which the stripe's hash map needs to distribute its resources
        return stripes[(resource.hashCode() * 0x9E3779B9 >>> 16) & STRIPE_COUNT - 1];
    }

    // ---- status: each held permit has its own, and the callers that wait for any permit appear under the lock

    @Override
    public List<LockStatus> locks() {
        Map<Resource, LockStatus> found = new HashMap<>();
        List.of(stripes)
                .forEach(stripe -> stripe.forEach((resource, lock) -> found.put(resource, status(resource, lock))));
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
        Function<Waiter, Acquisition> toAcquisition = waiter -> new Acquisition(
                waiter.holder, waiter.thread, false, Duration.ofNanos(Math.max(0, now - waiter.startedAt.nanos())));
        stripe(resource).read(resource, lock -> {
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

    @Override
    public List<PermitStatus> permits() {
        Map<Resource, PermitStatus> found = new HashMap<>();
        List.of(stripes)
                .forEach(stripe -> stripe.forEach((resource, lock) -> {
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
