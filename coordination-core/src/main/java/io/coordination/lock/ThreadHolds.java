package io.coordination.lock;

import io.coordination.lock.internal.FenceableLease;
import io.coordination.lock.internal.Hold;
import io.coordination.lock.internal.Hold.Kind;
import io.coordination.lock.internal.LeaseListener;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.Leases;
import io.coordination.lock.internal.PoolCheck;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.internal.ThreadState;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The holds of each thread in one manager. A {@link LeaseFrame} is the scope in which a thread uses a lease; within it,
 * the thread may re-enter that lease.
 */
final class ThreadHolds implements LeaseListener.Callers {

    private final ThreadState<LeaseOwner> owners =
            new ThreadState<>(() -> LeaseOwner.ofThread().createPart());

    private final Listeners listeners;

    ThreadHolds(Listeners listeners) {
        this.listeners = listeners;
    }

    @Override
    public @Nullable PoolCheck findPoolCheck() {
        return listeners.ask(LeaseListener::findPoolCheck);
    }

    LeaseOwner owner() {
        return owners.get();
    }

    Caller createBlockingCaller(Resource lock, LockOptions options) {
        boolean isBound = owner().find(lock, ThreadHolds::isOpenToEntry) instanceof Frame frame && frame.is(Kind.BOUND);
        return new Caller(lock, options, withEnteredOwners(), true, isBound);
    }

    /** Returns the owners that cannot end while the calling thread is blocked, beginning with its own. */
    List<LeaseOwner> withEnteredOwners() {
        List<LeaseOwner> all = LeaseOwner.enteredByThread();
        all.addAll(0, List.of(owner(), LeaseOwner.ofThread()));
        return all;
    }

    /** Returns the hold through which an owner can enter the lock of this manager, or null if it has none. */
    @Nullable
    Hold findEntry(LeaseOwner owner, Resource lock) {
        return owner.find(lock, hold -> isOpenToEntry(hold) && handleOf(hold).belongsTo(this));
    }

    private static boolean isOpenToEntry(Hold hold) {
        return hold.allowsEntry() && !handleOf(hold).isClosed();
    }

    /**
     * Returns a new handle on a lease that one of the caller's owners holds, or null if the caller must wait.
     *
     * @throws LeaseLostException if the caller's thread is in the frame of a lost lease
     */
    @Nullable
    LeaseHandle tryEnter(Caller caller) {
        for (LeaseOwner owner : caller.owners()) {
            Hold hold = findEntry(owner, caller.lock());
            if (hold instanceof Frame && !isVoid(hold, caller.owners())) {
                Leases.throwIfLost(hold.lease);
            }
            LeaseHandle entered = hold == null ? null : handleOf(hold).tryEnter(caller);
            if (entered != null) {
                return entered;
            }
        }
        return null;
    }

    /** A transaction that has lost a lease is rolled back, and the rollbacks that follow must not fail for that too. */
    private static boolean isVoid(Hold hold, List<LeaseOwner> owners) {
        return hold.is(Kind.KEPT)
                && owners.stream().anyMatch(owner -> owner.isRollingBack)
                && hold.lease.state() == LeaseState.LOST;
    }

    private static LeaseHandle handleOf(Hold hold) {
        return (LeaseHandle) hold.lease;
    }

    LeaseFrame push(LeaseHandle lease, OnLost onLost) {
        Frame frame = new Frame(lease, onLost);
        // A lease that outlives its frame belongs to asynchronous work
        lease.begin(frame, hold -> hold.is(Kind.LOOSE));
        listeners.onThreadChanged();
        return frame;
    }

    /** Makes a group the current lease while the frame of its last lease is the innermost frame. */
    static void setCurrent(LeaseFrame frame, Lease group) {
        if (frame instanceof Frame threadFrame) {
            threadFrame.current = group;
        }
    }

    /** Prefers a lease whose work is still running to one that only a transaction keeps. */
    Optional<Lease> current() {
        return frames().min(Comparator.comparing(frame -> frame.is(Kind.KEPT))).map(frame -> frame.current);
    }

    void ensureHeld() {
        frames().filter(frame -> isOpenToEntry(frame) && !isVoid(frame, LeaseOwner.enteredByThread()))
                .forEach(frame -> frame.lease.ensureHeld());
    }

    /** Innermost first. */
    private Stream<Frame> frames() {
        return owner().holds().stream().filter(Frame.class::isInstance).map(Frame.class::cast);
    }

    /** Lets the thread hold the lease while a body starts its asynchronous work. Unlike a frame, this allows no re-entry. */
    <T> T startAsyncBody(Lease lease, Function<? super Lease, T> body) {
        LeaseHandle.forEach(lease, LeaseHandle::confineToThread);
        try {
            return body.apply(LeaseHandle.prepareThreadFor(lease, true));
        } finally {
            LeaseHandle.forEach(lease, handle -> handle.end(hold -> hold.is(Kind.CONFINED)));
            listeners.onThreadChanged();
        }
    }

    @Override
    public boolean isThreadUnderLock() {
        return owner().hasHolds();
    }

    @Override
    public List<FenceableLease> leasesOfThread() {
        Map<Resource, FenceableLease> leases = new LinkedHashMap<>();
        List<LeaseOwner> operations = LeaseOwner.enteredByThread();
        owner().holds().stream()
                .filter(hold -> handleOf(hold).isInUseByCallingThread() && !isVoid(hold, operations))
                .sorted(Comparator.comparing(hold -> hold.is(Kind.KEPT)))
                .forEach(hold -> leases.putIfAbsent(hold.lease.resource(), hold.lease));
        return List.copyOf(leases.values());
    }

    @Override
    public void forgetUnboundLeases() {
        owner().holds().forEach(hold -> handleOf(hold).end(other -> other == hold && !hold.allowsEntry()));
    }

    private final class Frame extends Hold implements LeaseFrame {

        private Lease current;
        private final Grant grant;
        private final RunningBody body = new RunningBody();
        private final @Nullable Consumer<LeaseLoss> interrupter;
        private boolean isClosed;

        Frame(LeaseHandle lease, OnLost onLost) {
            super(owner(), lease, lease.grant().waiter.requested, Kind.BOUND);
            this.current = lease;
            this.grant = lease.grant();
            if (grant.runningBody == null && lease.isAcquiredByCallingThread()) {
                grant.runningBody = body;
            }
            this.interrupter = onLost == OnLost.INTERRUPT ? loss -> body.interrupt() : null;
            if (interrupter != null) {
                grant.lossListeners.add(interrupter);
            }
        }

        @Override
        public void close() {
            if (!body.isOnCallingThread()) {
                throw new IllegalStateException("A frame must be closed on the thread that entered it."
                        + " The lease itself may be passed to another thread and entered there.");
            }
            if (isClosed) {
                return;
            }
            isClosed = true;
            handleOf(this).end(this::equals);
            owner.remove(this);
            if (grant.runningBody == body) {
                grant.runningBody = null;
            }
            listeners.onThreadChanged();
            if (interrupter != null) {
                grant.lossListeners.remove(interrupter);
                body.leave();
            }
            Leases.throwIfLost(lease);
        }
    }
}
