package io.coordination.lock;

import io.coordination.lock.internal.FenceableLease;
import io.coordination.lock.internal.Hold;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.Wait;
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
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Lease} that a caller receives: a handle on a {@link Grant}. Re-entering a lock creates another handle on
 * the same grant, and closing the last handle releases the lock. Changes run as steps of the resource's
 * {@link ResourceLock} state machine, under the lock of its {@link Stripe}.
 */
final class LeaseHandle implements FenceableLease, WaitOutcome {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /**
     * Measured in real time, so that it bounds a caller's wait even if the manager is closed or its clock is frozen.
     */
    private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(2);

    private final Grant grant;
    private final ManagerContext manager;

    private final Origin origin;

    /** The handle from which this one was derived, or this one itself. */
    private final LeaseHandle source;

    private final boolean isFenced;
    private final @Nullable Object use;

    /** A stale value makes no difference, as each thread only compares it with itself. */
    private @Nullable Thread closedBy;

    private final AtomicBoolean isClosed = new AtomicBoolean();

    private enum Origin {
        GRANT,
        TURN,
        /** Another handle for the work of its source. */
        COPY,
        /** Its source with other settings. It does not count as a handle of the grant. */
        VIEW
    }

    /**
     * The parts of a manager that its handles use.
     *
     * @param callbackDispatcher wraps a task on the calling thread so that it later runs on the executor for user
     *     callbacks
     */
    record ManagerContext(
            TimeSource time,
            Function<Resource, Stripe> stripes,
            ThreadHolds threads,
            Listeners listeners,
            HoldLimit holdLimit,
            UnaryOperator<Runnable> callbackDispatcher) {

        /** See {@link Holders#findBlockers}. */
        List<LeaseOwner> findBlockers(Resource resource, @Nullable Caller caller) {
            Grant grant = stripes.apply(resource).read(resource, ResourceLock::held);
            return grant == null || grant.hasEnded() || grant.storeLease.isExpired(time.now())
                    ? List.of()
                    : grant.holders.findBlockers(caller);
        }
    }

    private LeaseHandle(
            Grant grant,
            ManagerContext manager,
            Origin origin,
            @Nullable LeaseHandle source,
            boolean isFenced,
            @Nullable Object use) {
        this.grant = grant;
        this.manager = manager;
        this.origin = origin;
        this.source = source == null ? this : source.counted();
        this.isFenced = isFenced;
        this.use = use;
    }

    static LeaseHandle openFirst(Grant grant, ManagerContext manager, @Nullable Object use) {
        LeaseHandle first = new LeaseHandle(grant, manager, Origin.GRANT, null, grant.waiter.options.fenced(), use);
        grant.holders.openFirst(first);
        return first;
    }

    /** Returns another handle for the caller, or null if the lease has ended or it is not the caller's turn. */
    @Nullable
    LeaseHandle tryEnter(Caller caller) {
        LeaseHandle entered = new LeaseHandle(
                grant,
                manager,
                Origin.TURN,
                null,
                grant.waiter.options.fenced(),
                caller.options().use());
        return !remaining().isZero() && grant.holders.tryEnter(caller, entered) ? entered : null;
    }

    private LeaseHandle counted() {
        return origin == Origin.VIEW ? source : this;
    }

    /** Returns the leases that were newly granted, and not entered. */
    static List<Lease> findGranted(Lease lease) {
        return lease.byResource().values().stream()
                .filter(each -> each instanceof LeaseHandle handle && handle.origin == Origin.GRANT)
                .toList();
    }

    /** Runs the action for a handle, or for each handle of a group. Leases of other types are skipped. */
    static void forEach(Lease lease, Consumer<LeaseHandle> action) {
        FenceableLease.forEach(lease, handle -> action.accept((LeaseHandle) handle));
    }

    /** Fences all resources at once, and before any listener reads. */
    static Lease prepareThreadFor(Lease lease, boolean isAsync) {
        List<LeaseHandle> handles = new ArrayList<>(1);
        forEach(lease, handles::add);
        if (!handles.isEmpty()) {
            Listeners listeners = handles.getFirst().manager.listeners;
            // Also for re-entry, because the thread may be in another transaction by then
            listeners.all.forEach(listener -> listener.beforeWork(List.copyOf(handles), isAsync));
            handles.forEach(handle -> listeners.beforeWork(handle, handle.grant.grantedAt.nanos()));
        }
        return lease;
    }

    @Override
    public boolean isFenced() {
        return isFenced;
    }

    @Override
    public @Nullable Object use() {
        return use;
    }

    @Override
    public Lease view(@Nullable Boolean fenced, @Nullable Object otherUse) {
        return new LeaseHandle(grant, manager, Origin.VIEW, this, fenced == null ? isFenced : fenced, otherUse);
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
        change(Hold.Kind.BOUND, Hold.Kind.KEPT);
        // The work of the source may go on, and the rest of the transaction or saga must wait for it
        if (origin == Origin.COPY) {
            grant.holders.moveBelow(this, source);
        }
    }

    void change(Hold.Kind from, Hold.Kind to) {
        grant.holders.holdsOf(this).stream().filter(hold -> hold.is(from)).forEach(hold -> hold.owner.change(hold, to));
    }

    @Override
    public boolean isRetained() {
        return grant.holders.holdsOf(this).stream().anyMatch(hold -> hold.is(Hold.Kind.KEPT));
    }

    @Override
    public void confineToThread() {
        assignTo(manager.threads.owner(), Hold.Kind.CONFINED);
    }

    @Override
    public void assignTo(LeaseOwner owner, Hold.Kind kind) {
        begin(new Hold(owner, this, grant.waiter.requested, kind), hold -> !(hold instanceof LeaseFrame));
    }

    void begin(Hold hold, Predicate<Hold> replaced) {
        grant.holders.begin(counted(), hold, replaced);
    }

    void end(Predicate<Hold> filter) {
        grant.holders.end(counted(), filter);
    }

    @Override
    public void announce() {
        offerTurn();
        grant.holders.holdsOf(this).forEach(hold -> hold.owner.waits().forEach(Wait::breakDeadlocks));
    }

    private void offerTurn() {
        boolean unused = grant.holders.findOwnersOnTop().stream()
                .flatMap(owner -> owner.waits().stream())
                .anyMatch(wait -> wait.offerTurn(grant.waiter.requested));
    }

    boolean belongsTo(ThreadHolds threads) {
        return manager.threads == threads;
    }

    @Override
    public Duration unusedWait() {
        return Duration.ofNanos(grant.waiter.options.waitNanos() - grant.grantedAt.nanosSince(grant.waiter.startedAt));
    }

    @Override
    public LockNotAcquiredException toBusyException(String explanation) {
        return LockNotAcquiredException.busy(
                grant.waiter.requested, grant.waiter.waitedUntil(manager.time.nanos()), explanation);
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
        grant.lossListeners.add(loss -> callback.run());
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
        LeaseHandle copy = new LeaseHandle(grant, manager, Origin.COPY, this, grant.waiter.options.fenced(), use);
        if (!grant.holders.openBeside(counted(), copy)) {
            throw new IllegalStateException(
                    "The lease on " + resource() + " was released in the meantime. Acquire a new one.");
        }
        return copy;
    }

    @Override
    public LeaseFrame enter() {
        ensureHeld();
        prepareThreadFor(this, false);
        return pushFrame(grant.waiter.options.onLost());
    }

    @Override
    public Runnable attach() {
        return pushFrame(OnLost.REPORT)::leave;
    }

    LeaseFrame pushFrame(OnLost onLost) {
        return manager.threads.push(this, onLost);
    }

    @Override
    public void close() {
        announceRelease();
        if (closeHandle()) {
            step((lock, now) -> lock.onReleased(grant, now));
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
        boolean isLast = closeHandle();
        if (!isLast && !grant.hasEnded()) {
            return PendingReleases.NONE_PENDING;
        }
        return manager.stripes.apply(resource()).step(resource(), (lock, now) -> {
            if (isLast) {
                lock.onReleased(grant, now);
            }
            return lock.confirmation(grant);
        });
    }

    private void announceRelease() {
        Predicate<Hold> isOtherHandle = hold ->
                hold.lease instanceof LeaseHandle other && other != this && other.grant == grant && !other.isClosed();
        if (isFenced
                && origin != Origin.VIEW
                && !isClosed()
                && manager.threads.owner().find(grant.waiter.requested, isOtherHandle) == null) {
            manager.listeners.all.forEach(listener -> listener.beforeRelease(this));
        }
    }

    /** Returns true if this call closed the last handle of the grant. */
    private boolean closeHandle() {
        if (isClosed.getAndSet(true) || origin == Origin.VIEW) {
            return false;
        }
        closedBy = RunningBody.thread();
        boolean isLast = grant.holders.close(this);
        manager.listeners.onThreadChanged();
        if (!isLast) {
            offerTurn();
        }
        return isLast;
    }

    private void step(BiConsumer<ResourceLock, Moment> step) {
        manager.stripes.apply(resource()).run(resource(), step);
    }

    boolean isClosed() {
        return isClosed.get();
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
