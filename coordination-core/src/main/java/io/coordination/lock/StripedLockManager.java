package io.coordination.lock;

import io.coordination.runtime.BriefSpin;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The lock manager. Passes each call to the {@link ResourceLock} of the resource, under the lock of its {@link Stripe}. */
final class StripedLockManager implements DistributedLockManager {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private static final int STRIPES = 64;

    private final TimeSource time;
    private final Executor executor;
    private final UnaryOperator<Runnable> decorator;
    private final LockOptions defaults;
    private final Duration longestLease;
    private final Map<String, LockOptions> named;
    private final Tickets tickets;
    private final @Nullable Scheduler ownScheduler;
    private final Census census;
    private final Alarm alarm;
    private final EffectRunner runner;
    private final Stripe[] stripes = new Stripe[STRIPES];
    private final ThreadFrames frames = new ThreadFrames();
    final BlockedHolders blockedHolders;
    private final LeaseHandle.Manager forHandles;
    private final Stripe.Step<LockOptions, Waiter> want = this::want;
    private final ThreadLocal<@Nullable Holder> holders = new ThreadLocal<>();
    private final WakeUps.@Nullable Subscription wakeUps;

    StripedLockManager(LockManagerBuilder from, LeaseStore store, Tickets tickets) {
        this.time = from.timeSource;
        this.executor = from.executor;
        this.decorator = from.decorator;
        this.defaults = from.defaultOptions;
        this.named = from.namedOptions;
        this.longestLease = store.longestLease();
        this.tickets = tickets;
        Scheduler scheduler = from.scheduler != null ? from.scheduler : new SystemScheduler(time);
        this.ownScheduler = from.scheduler != null ? null : scheduler;
        this.census = new Census(from.maximumWaiting, from.maximumResources);
        this.runner = new EffectRunner(store, from.observers, census, this::stripe, time);
        this.forHandles = new LeaseHandle.Manager(
                time, this::stripe, frames, new WorkListeners(from.workListeners, time), this::callback);
        this.alarm = new Alarm(scheduler, this::tick);
        this.blockedHolders = new BlockedHolders(time, scheduler, this::grantOf);
        FastPath fastPath = store instanceof LocalLeaseStore local ? local.fastPath(time) : null;
        Arrays.setAll(stripes, i -> new Stripe(time, tickets, fastPath, runner::run, alarm, census));
        this.wakeUps = from.wakeUps == null
                ? null
                : from.wakeUps.subscribe(resource -> stripe(resource).stepIfPresent(resource, ResourceLock::woken));
    }

    @Override
    public Lease acquire(Resource resource, LockOptions options) throws InterruptedException {
        Lease entered = frames.reenter(resource);
        if (entered != null) {
            return entered;
        }
        Waiter waiter = begin(resource, options);
        return readyForWork(lease(waiter, await(waiter)));
    }

    @Override
    public Optional<Lease> tryAcquire(Resource resource, LockOptions options) throws InterruptedException {
        Lease entered = frames.reenter(resource);
        if (entered != null) {
            return Optional.of(entered);
        }
        Waiter waiter = begin(resource, options);
        Outcome outcome = await(waiter);
        return outcome instanceof Refusal refusal && refusal.reason() == LockNotAcquiredException.Reason.BUSY
                ? Optional.empty()
                : Optional.of(readyForWork(lease(waiter, outcome)));
    }

    private Lease readyForWork(LeaseHandle lease) {
        lease.belongsToCallingThread();
        try {
            forHandles.workListeners().beforeWork(lease);
            return lease;
        } catch (RuntimeException | Error failed) {
            lease.closeAndWait();
            throw failed;
        }
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // what becomes of the stages that are hooked in is told to the result
    public CompletableFuture<Lease> acquireAsync(Resource resource, LockOptions options) {
        Waiter waiter = begin(resource, options);
        CompletableFuture<Lease> result = new CompletableFuture<>();
        if (waiter.isDone()) {
            settle(waiter, result);
        } else {
            waiter.thenRunAsync(decorated(() -> settle(waiter, result)), executor)
                    .whenComplete((done, rejected) -> {
                        if (rejected != null) {
                            giveUp(waiter);
                            result.completeExceptionally(rejected);
                        }
                    });
        }
        result.whenComplete((lease, failure) -> {
            if (result.isCancelled()) {
                giveUp(waiter);
            }
        });
        return result;
    }

    private Runnable decorated(Runnable callback) {
        try {
            return decorator.apply(callback);
        } catch (RuntimeException failed) {
            log.warn("A decorator of callbacks failed, and the callback runs without it: {}", failed.toString());
            return callback;
        }
    }

    @Override
    @SuppressWarnings("try") // the frame is there to be closed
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
        return AsyncCall.run(acquireAsync(resource, options), body);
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
        return named.getOrDefault(resource.name(), defaults);
    }

    @Override
    public List<LockStatus> locks() {
        List<LockStatus> all = new ArrayList<>();
        for (Stripe stripe : stripes) {
            stripe.forEach((resource, lock) -> addStatus(resource, lock, all));
        }
        return all;
    }

    @Override
    public Optional<LockStatus> status(Resource resource) {
        List<LockStatus> found = new ArrayList<>(1);
        stripe(resource).lookAt(resource, lock -> addStatus(resource, lock, found));
        return found.stream().findFirst();
    }

    @Override
    public List<Acquisition> acquisitions(Resource resource, int most) {
        List<Acquisition> found = new ArrayList<>();
        stripe(resource).lookAt(resource, lock -> {
            long now = time.nanos();
            Grant grant = lock.held();
            if (grant != null && !grant.isOver() && most > 0) {
                found.add(new Acquisition(
                        grant.waiter.holder,
                        grant.waiter.thread,
                        true,
                        Duration.ofNanos(now - grant.grantedAt.nanos())));
            }
            lock.waiters.queue.stream()
                    .limit(most - found.size())
                    .forEach(each -> found.add(new Acquisition(
                            each.holder, each.thread, false, Duration.ofNanos(now - each.since.nanos()))));
        });
        return found;
    }

    private void addStatus(Resource resource, ResourceLock lock, List<LockStatus> all) {
        Grant grant = lock.held();
        AcquireAnswer.Busy busy = lock.heldElsewhere();
        if (grant != null || lock.waiting() > 0) {
            all.add(new LockStatus(
                    resource,
                    grant == null ? null : held(grant, time.now()),
                    lock.waiting(),
                    busy == null ? null : busy.holder(),
                    busy == null ? null : busy.elsewhere()));
        }
    }

    @Override
    public Optional<LeaseLoss> revoke(Resource resource) {
        return Optional.ofNullable(stripe(resource).step(resource, ResourceLock::revoke));
    }

    @Override
    public CompletableFuture<@Nullable Void> shutDown() {
        census.shutDown();
        for (Stripe stripe : stripes) {
            stripe.shutDown();
        }
        return census.whenIdle();
    }

    @Override
    public CompletableFuture<@Nullable Void> whenIdle() {
        return census.whenIdle();
    }

    @Override
    public void close() {
        CompletableFuture<@Nullable Void> unused = shutDown();
        if (wakeUps != null) {
            wakeUps.close();
        }
        alarm.close();
        blockedHolders.close();
        if (ownScheduler != null) {
            ownScheduler.close();
        }
    }

    private Runnable callback(Runnable task) {
        Runnable decorated = decorated(task);
        return () -> executor.execute(decorated);
    }

    // ---- waiting

    @SuppressWarnings("try") // the registration is only closed
    private Outcome await(Waiter waiter) throws InterruptedException {
        waiter.thread = RunningBody.thread();
        try {
            if (waiter.isNextToHolder && !waiter.isDone()) {
                // The holder is likely to be about to hand over.
                boolean unused = BriefSpin.until(waiter::isDone);
            }
            if (waiter.isDone() || waiter.triesOnce() || !frames.mayHoldLease()) {
                return waiter.get();
            }
            frames.publish();
            try (var blocked =
                    blockedHolders.add(waiter, List.of(waiter.resource), refusal -> refuse(waiter, refusal))) {
                return waiter.get();
            }
        } catch (InterruptedException interrupted) {
            giveUp(waiter);
            throw interrupted;
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("a wait ends with an outcome", impossible);
        }
    }

    private Waiter begin(Resource resource, LockOptions wanted) {
        Objects.requireNonNull(resource, "resource");
        Objects.requireNonNull(wanted, "options");
        LockOptions options = wanted.lease().compareTo(longestLease) > 0 ? wanted.withLease(longestLease) : wanted;

        Refusal refusal = census.admit();
        if (refusal != null) {
            Moment now = time.now();
            Waiter turnedAway = new Waiter(resource, options, holder(), new Ticket(0, tickets.process()), now);
            runner.turnAway(turnedAway, refusal, now);
            return turnedAway;
        }
        return stripe(resource).step(resource, options, want);
    }

    private Waiter want(ResourceLock lock, LockOptions options, Moment now) {
        if (census.isShuttingDown()) {
            // Admitted just before; the sweep over the stripes may have passed here already.
            lock.shutDown(now);
        }
        return lock.want(options, holder(), now);
    }

    private Holder holder() {
        String thread = RunningBody.threadName();
        Holder holder = holders.get();
        if (holder == null || !holder.thread().equals(thread)) {
            holder = new Holder(tickets.process(), thread);
            holders.set(holder);
        }
        return holder;
    }

    private void settle(Waiter waiter, CompletableFuture<Lease> result) {
        try {
            Lease lease = lease(waiter, waiter.join());
            if (!result.complete(lease)) {
                lease.close();
            }
        } catch (LockNotAcquiredException refused) {
            result.completeExceptionally(refused);
        }
    }

    private LeaseHandle lease(Waiter waiter, Outcome outcome) {
        if (outcome instanceof Refusal refusal) {
            Duration waited = Duration.ofNanos(Math.max(0, time.nanos() - waiter.since.nanos()));
            throw refusal.deadlock() == null
                    ? new LockNotAcquiredException(waiter.resource, refusal, waited)
                    : new LockDeadlockException(waiter.resource, refusal, waited);
        }
        return new LeaseHandle((Grant) outcome, forHandles);
    }

    private void giveUp(Waiter waiter) {
        Resource resource = waiter.resource;
        stripe(resource).stepIfPresent(resource, (lock, now) -> lock.giveUp(waiter, now));
    }

    private void refuse(Waiter waiter, Refusal refusal) {
        stripe(waiter.resource).stepIfPresent(waiter.resource, (lock, now) -> lock.refuse(waiter, refusal, now));
    }

    private @Nullable Grant grantOf(Resource resource) {
        @Nullable Grant[] found = new Grant[1];
        stripe(resource).lookAt(resource, lock -> found[0] = lock.held());
        return found[0];
    }

    private long tick() {
        long next = Alarm.NEVER;
        for (Stripe stripe : stripes) {
            next = Math.min(next, stripe.tick());
        }
        return next;
    }

    private Stripe stripe(Resource resource) {
        // Not by the low bits, which the map of a stripe needs to tell its resources apart
        return stripes[(resource.hashCode() * 0x9E3779B9 >>> 16) & STRIPES - 1];
    }

    private static LockStatus.Held held(Grant grant, Moment now) {
        return new LockStatus.Held(
                grant.waiter.holder,
                grant.token(),
                Instant.EPOCH.plus(grant.grantedAt.micros(), ChronoUnit.MICROS),
                Duration.ofNanos(now.nanos() - grant.grantedAt.nanos()),
                grant.tenure.remaining(now),
                grant.state());
    }
}
