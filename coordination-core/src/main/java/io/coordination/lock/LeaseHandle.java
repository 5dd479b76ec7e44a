package io.coordination.lock;

import io.coordination.lock.internal.FenceableLease;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.internal.Delays;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Lease} that a caller receives: a handle on a {@link Grant}. Re-entering a lock creates another handle on
 * the same grant, and closing the last handle releases the lock. Changes run as steps of the resource's
 * {@link ResourceLock} state machine, under the lock of its {@link Stripe}.
 */
final class LeaseHandle implements FenceableLease {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private static final AtomicIntegerFieldUpdater<LeaseHandle> CLOSED =
            AtomicIntegerFieldUpdater.newUpdater(LeaseHandle.class, "closed");

    /**
     * Measured in real time, so that it bounds a caller's wait even if the manager is closed or its clock is frozen.
     */
    private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(2);

    private final Grant grant;
    private final ManagerContext manager;

    /** Null unless this is a view, which does not count as a handle of the grant. */
    private final @Nullable Boolean isViewFenced;

    /** Used only by the thread of the transaction that keeps this handle. */
    private boolean isRetained;

    /** A stale value makes no difference, as each thread only compares it with itself. */
    private @Nullable Thread closedBy;

    /** Set to 1 once closed. Updated only through {@link #CLOSED}. */
    private volatile int closed;

    /** The counter of closed handles for the thread that blocked to acquire this handle. Null if no thread blocked. */
    private @Nullable AtomicInteger threadClosedCount;

    /**
     * The parts of a manager that its handles use.
     *
     * @param callbackDispatcher wraps a task on the calling thread so that it later runs on the executor for user
     *     callbacks
     */
    record ManagerContext(
            TimeSource time,
            Function<Resource, Stripe> stripes,
            ThreadFrames frames,
            AtomicBoolean hasSharedLeases,
            WorkListeners workListeners,
            HoldLimit holdLimit,
            UnaryOperator<Runnable> callbackDispatcher) {}

    LeaseHandle(Grant grant, ManagerContext manager) {
        this(grant, manager, null);
    }

    private LeaseHandle(Grant grant, ManagerContext manager, @Nullable Boolean isViewFenced) {
        this.isViewFenced = isViewFenced;
        this.grant = grant;
        this.manager = manager;
    }

    /** Runs the action for a handle, or for each handle of a group. Leases of other types are skipped. */
    static void forEach(Lease lease, Consumer<LeaseHandle> action) {
        if (lease instanceof LeaseHandle handle) {
            action.accept(handle);
            return;
        }
        for (Lease resourceLease : lease.byResource().values()) {
            if (resourceLease instanceof LeaseHandle handle) {
                action.accept(handle);
            }
        }
    }

    /** Fences all resources at once, and before any listener reads. */
    static Lease prepareThreadFor(Lease lease) {
        Lease first = lease instanceof LeaseHandle
                ? lease
                : lease.byResource().values().iterator().next();
        if (first instanceof LeaseHandle handle) {
            handle.manager.workListeners.fence(() -> {
                List<FenceableLease> handles = new ArrayList<>(1);
                forEach(lease, handles::add);
                return handles;
            });
        }
        return notifyWorkListeners(lease);
    }

    static Lease prepareAsyncBodyFor(Lease lease) {
        List<LeaseHandle> handles = new ArrayList<>(1);
        forEach(lease, handles::add);
        if (!handles.isEmpty()) {
            handles.get(0).manager.workListeners.fenceAsync(List.copyOf(handles));
        }
        return notifyWorkListeners(lease);
    }

    private static Lease notifyWorkListeners(Lease lease) {
        forEach(lease, handle -> handle.manager.workListeners.beforeWork(handle, handle.grant.grantedAt.nanos()));
        return lease;
    }

    @Override
    public boolean isFenced() {
        return isViewFenced == null ? grant.waiter.options.fenced() : isViewFenced;
    }

    @Override
    public Lease withFenced(boolean fenced) {
        return new LeaseHandle(grant, manager, fenced);
    }

    @Override
    @SuppressWarnings("unchecked") // a manager has one listener
    public <T> T fenceState(Function<@Nullable T, T> factory) {
        return (T) grant.fenceState(previous -> factory.apply((T) previous));
    }

    @Override
    public boolean isPermit() {
        return grant.waiter.options.permits() > 1;
    }

    @Override
    public boolean isAcquiredByCallingThread() {
        return grant.waiter.thread == RunningBody.thread();
    }

    @Override
    public boolean isReleased() {
        return grant.state() == LeaseState.RELEASED;
    }

    @Override
    public void markRetained() {
        isRetained = true;
    }

    @Override
    public boolean isRetained() {
        return isRetained;
    }

    @Override
    public void share(Sharing sharing) {
        manager.hasSharedLeases.set(true);
        GrantUsers users;
        synchronized (grant) {
            users = Objects.requireNonNullElseGet(grant.users, GrantUsers::new);
            grant.users = users;
        }
        users.add(this, sharing);
    }

    @Override
    public Duration unusedWait() {
        return Duration.ofNanos(grant.waiter.options.waitNanos() - grant.grantedAt.nanosSince(grant.waiter.startedAt));
    }

    @Override
    public LockNotAcquiredException toBusyException(String explanation) {
        Duration waited = Duration.ofNanos(manager.time.nanos() - grant.waiter.startedAt.nanos());
        return new LockNotAcquiredException(
                grant.waiter.requested, Refusal.busy(null).withBottleneck(explanation), waited);
    }

    /** An election closes the lost lease of a leader whose methods are still running. */
    boolean isInUseByCallingThread() {
        return !isClosed() || (grant.state() == LeaseState.LOST && closedBy != RunningBody.thread());
    }

    @Override
    public Resource resource() {
        return grant.waiter.resource;
    }

    @Override
    public Holder holder() {
        return grant.waiter.holder;
    }

    @Override
    public FencingToken token() {
        grant.isTokenExposed = true;
        return grant.token();
    }

    @Override
    public FencingToken peekToken() {
        return grant.token();
    }

    @Override
    public boolean isTokenExposed() {
        return grant.isTokenExposed;
    }

    @Override
    public Map<Resource, Lease> byResource() {
        return Map.of(grant.waiter.requested, this);
    }

    @Override
    public LeaseState state() {
        if (!grant.hasEnded() && !isClosed()) {
            Moment now = manager.time.now();
            if (grant.storeLease.isExpired(now)) {
                // The loss is final, even if the clock later moves back
                step((lock, stepTime) -> lock.expireIfDue(now));
            }
        }
        LeaseState state = grant.state();
        return state != LeaseState.LOST && isClosed() ? LeaseState.RELEASED : state;
    }

    @Override
    public Duration remaining() {
        LeaseState state = state();
        return state == LeaseState.HELD || state == LeaseState.AT_RISK
                ? grant.storeLease.remaining(manager.time.now())
                : Duration.ZERO;
    }

    @Override
    public void ensureHeld() {
        LeaseState state = state();
        if (state == LeaseState.LOST) {
            throw new LeaseLostException(Objects.requireNonNull(grant.loss()));
        }
        if (state == LeaseState.RELEASED) {
            throw new IllegalStateException("The lease on " + resource() + " with token " + token()
                    + " was released by its holder. Acquire a new one.");
        }
    }

    @Override
    public void onLost(Consumer<? super LeaseLoss> listener) {
        Objects.requireNonNull(listener, "listener");
        Runnable callback =
                manager.callbackDispatcher.apply(() -> notifyListener(listener, Objects.requireNonNull(grant.loss())));
        grant.lossListeners().add(loss -> callback.run());
    }

    @Override
    public void holdFor(Duration atLeast, Duration atMost) {
        LockOptions options = grant.waiter.options.withMinimumHold(atLeast).withMaximumHold(atMost);
        ensureHeld();
        step((lock, now) -> {
            // The timer may be late, and an expired maximum hold time must not be extended
            lock.tick(now);
            grant.holdFor(options, now);
            lock.storeHold(grant, manager.holdLimit.maxRenewal(grant), now);
        });
        ensureHeld();
        manager.holdLimit.warnIfExceeded(grant, atLeast);
    }

    /**
     * Writes the minimum hold time to the store. Called when the caller receives the lease or, for several locks, when
     * it has all of them.
     */
    void storeMinimumHold() {
        Duration minimumHold = grant.waiter.options.minimumHold();
        if (!minimumHold.isZero()) {
            step((lock, now) -> lock.storeHold(grant, manager.holdLimit.maxRenewal(grant), now));
            manager.holdLimit.warnIfExceeded(grant, minimumHold);
        }
    }

    @Override
    public Lease reenter() {
        ensureHeld();
        if (!grant.openHandle()) {
            throw new IllegalStateException(
                    "The lease on " + resource() + " was released in the meantime. Acquire a new one.");
        }
        return new LeaseHandle(grant, manager);
    }

    @Override
    public LeaseFrame enter() {
        ensureHeld();
        prepareThreadFor(this);
        return pushFrame(grant.waiter.options.onLost());
    }

    @Override
    public Runnable attach() {
        return pushFrame(OnLost.REPORT)::leave;
    }

    LeaseFrame pushFrame(OnLost onLost) {
        // From now on, only a LeaseFrame identifies the holding thread: a lease that outlives its frame belongs to
        // asynchronous work
        grant.isWithoutFrame = false;
        return manager.frames.push(this, onLost);
    }

    @Override
    public void close() {
        announceRelease();
        if (closeHandle()) {
            manager.stripes.apply(resource()).step(resource(), (lock, now) -> {
                lock.onReleased(grant, now);
                return lock;
            });
        }
    }

    /**
     * Like {@link #close}, for a lease under which no work was done. If this is the last handle, the minimum hold time
     * does not apply.
     */
    void closeUnused() {
        if (closeHandle()) {
            step((lock, now) -> lock.cancelWait(grant.waiter, now));
        }
    }

    /** Like {@link #closeUnused}, but also ends the minimum hold of a grant that has already ended. */
    void closeAndEndMinimumHold() {
        if (closeHandle() || grant.hasEnded()) {
            step((lock, now) -> lock.cancelWait(grant.waiter, now));
        }
    }

    /** Returns how much of the hold remained. Does nothing while the lease is in use. */
    Duration endMinimumHold() {
        if (!grant.hasEnded()) {
            return Duration.ZERO;
        }
        closeAndEndMinimumHold();
        return Duration.ofNanos(Math.max(0, grant.minimumHoldEnd() - manager.time.nanos()));
    }

    @Override
    public boolean closeAndWait() {
        CompletableFuture<Boolean> confirmation = closeAndGetConfirmation();
        try {
            return confirmation.get(CONFIRMATION_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            boolean isReleased = withTimeout(confirmation).join();
            InterruptibleThread.interruptAgain();
            return isReleased;
        } catch (ExecutionException | TimeoutException unconfirmed) {
            // Later waits for the same release return immediately
            confirmation.complete(false);
            return false;
        }
    }

    @Override
    public CompletableFuture<Boolean> closeAsync() {
        CompletableFuture<Boolean> confirmation = closeAndGetConfirmation();
        if (confirmation.isDone()) {
            return confirmation.copy();
        }
        // The caller's stages must not run on the store's threads
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        Runnable callback = manager.callbackDispatcher.apply(() -> result.complete(confirmation.join()));
        Object unused = withTimeout(confirmation).thenRun(callback).exceptionally(rejected -> {
            result.complete(confirmation.join());
            return null;
        });
        return result;
    }

    private static CompletableFuture<Boolean> withTimeout(CompletableFuture<Boolean> confirmation) {
        return Delays.completeOnTimeout(confirmation, false, CONFIRMATION_TIMEOUT);
    }

    private CompletableFuture<Boolean> closeAndGetConfirmation() {
        announceRelease();
        Stripe stripe = manager.stripes.apply(resource());
        if (closeHandle()) {
            return stripe.step(resource(), (lock, now) -> {
                lock.onReleased(grant, now);
                return lock.confirmation(grant);
            });
        }
        return grant.hasEnded()
                ? stripe.step(resource(), (lock, now) -> lock.confirmation(grant))
                : PendingReleases.NONE_PENDING;
    }

    private void announceRelease() {
        if (isFenced() && !isClosed() && grant.hasSingleHandle()) {
            manager.workListeners.beforeRelease(this);
        }
    }

    /** Marks the calling thread as the holder before it receives the handle. */
    void assignToCallingThread() {
        threadClosedCount = manager.frames.countHandle();
        // A permit may be granted before its caller has started to block
        grant.waiter.thread = RunningBody.thread();
        grant.isWithoutFrame = true;
        if (isFenced()) {
            manager.frames.addWithoutFrame(this);
        }
    }

    @Override
    public void confineToThread() {
        grant.isConfined = true;
    }

    /** Returns true if this call closed the last handle of the grant. */
    private boolean closeHandle() {
        if (!CLOSED.compareAndSet(this, 0, 1) || isViewFenced != null) {
            return false;
        }
        closedBy = RunningBody.thread();
        if (threadClosedCount != null) {
            grant.isWithoutFrame = false;
            threadClosedCount.incrementAndGet();
            manager.frames.notifyListeners();
        }
        return grant.closeHandle();
    }

    private void step(BiConsumer<ResourceLock, Moment> step) {
        manager.stripes.apply(resource()).stepIfPresent(resource(), step);
    }

    boolean isClosed() {
        return closed == 1;
    }

    Grant grant() {
        return grant;
    }

    private static void notifyListener(Consumer<? super LeaseLoss> listener, LeaseLoss loss) {
        try {
            listener.accept(loss);
        } catch (RuntimeException failure) {
            log.error("A listener for the loss of a lease failed. {}", loss.describe(), failure);
        }
    }

    @Override
    public String toString() {
        return "Lease on " + resource() + " with token " + token() + ", " + state() + ", held by " + holder();
    }
}
