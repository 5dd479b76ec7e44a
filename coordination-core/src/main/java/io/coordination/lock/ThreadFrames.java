package io.coordination.lock;

import io.coordination.lock.internal.FenceableLease;
import io.coordination.lock.internal.FencingListener;
import io.coordination.lock.internal.ThreadLockListener;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.internal.ThreadState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The open {@link LeaseFrame}s of each thread, innermost first. A frame is the scope in which a thread uses a lease;
 * within it, the thread may re-enter that lease.
 */
final class ThreadFrames implements FencingListener.ThreadLeases {

    private final ThreadState<FrameStack> stacks = new ThreadState<>(FrameStack::new);
    private final List<ThreadLockListener> listeners = new ArrayList<>();

    ThreadFrames(List<LockedWorkListener> workListeners) {
        for (LockedWorkListener candidate : workListeners) {
            if (candidate instanceof ThreadLockListener listener) {
                listeners.add(listener);
                listener.connect(
                        () -> mayHoldLease() || !stacks.get().ofAsyncBodies.isEmpty());
            }
        }
    }

    void notifyListeners() {
        listeners.forEach(ThreadLockListener::onChange);
    }

    /**
     * The frames of one thread. A transaction may keep thousands of frames and close the outermost first, so no
     * operation scans all frames.
     */
    private static final class FrameStack {
        @Nullable
        Frame innermost;

        /** The innermost frame of each resource. */
        final Map<Resource, Frame> byResource = new HashMap<>(2);

        /**
         * The number of handles that this thread acquired by blocking, and how many of them have been closed by any
         * thread.
         */
        int handleCount;

        final AtomicInteger closedHandles = new AtomicInteger();

        /**
         * The handles that this thread has acquired by blocking. They count until they are closed or entered.
         */
        final List<LeaseHandle> withoutFrame = new ArrayList<>(0);

        int sizeAfterLastCleanup;

        final List<LeaseHandle> ofAsyncBodies = new ArrayList<>(0);

        void removeEndedLeases() {
            withoutFrame.removeIf(lease -> lease.isClosed() || !lease.grant().isWithoutFrame);
            sizeAfterLastCleanup = withoutFrame.size();
        }
    }

    LeaseFrame push(LeaseHandle lease, OnLost onLost) {
        FrameStack frames = stacks.get();
        Frame frame = new Frame(lease, frames, onLost);
        frame.outer = frames.innermost;
        if (frame.outer != null) {
            frame.outer.inner = frame;
        }
        frames.innermost = frame;
        frame.outerOfResource = frames.byResource.put(lease.grant().waiter.requested, frame);
        notifyListeners();
        return frame;
    }

    /** Prefers a lease whose work is still running to one that only a transaction keeps. */
    @Nullable
    Lease innermost() {
        Frame innermost = stacks.get().innermost;
        for (Frame frame = innermost; frame != null; frame = frame.outer) {
            if (!frame.lease.isRetained()) {
                return frame.current;
            }
        }
        return innermost == null ? null : innermost.current;
    }

    /** Makes a group the current lease while the frame of its last lease is the innermost frame. */
    static void setCurrent(LeaseFrame frame, Lease group) {
        if (frame instanceof Frame threadFrame) {
            threadFrame.current = group;
        }
    }

    /**
     * Counts a handle that the calling thread has acquired. Returns the counter to increment when the handle is closed.
     */
    AtomicInteger countHandle() {
        FrameStack frames = stacks.get();
        frames.handleCount++;
        return frames.closedHandles;
    }

    void addWithoutFrame(LeaseHandle lease) {
        FrameStack frames = stacks.get();
        if (frames.withoutFrame.size() > 2 * frames.sizeAfterLastCleanup) {
            frames.removeEndedLeases();
        }
        frames.withoutFrame.add(lease);
    }

    /** Lists the lease while a body starts its asynchronous work. Unlike a frame, this allows no re-entry. */
    <T> T startAsyncBody(Lease lease, Function<? super Lease, T> body) {
        List<LeaseHandle> listed = stacks.get().ofAsyncBodies;
        int outerCount = listed.size();
        LeaseHandle.forEach(lease, listed::add);
        try {
            return body.apply(LeaseHandle.prepareAsyncBodyFor(lease));
        } finally {
            listed.subList(outerCount, listed.size()).clear();
            notifyListeners();
        }
    }

    @Override
    public List<FenceableLease> list() {
        FrameStack frames = stacks.get();
        if (frames.innermost == null && frames.withoutFrame.isEmpty() && frames.ofAsyncBodies.isEmpty()) {
            return List.of();
        }
        frames.removeEndedLeases();
        Map<Resource, FenceableLease> leases = new LinkedHashMap<>();
        Map<Resource, FenceableLease> retained = new LinkedHashMap<>();
        for (Frame frame = frames.innermost; frame != null; frame = frame.outer) {
            if (frame.lease.isInUseByCallingThread()) {
                (frame.lease.isRetained() ? retained : leases).putIfAbsent(frame.lease.resource(), frame.lease);
            }
        }
        frames.withoutFrame.forEach(lease -> leases.putIfAbsent(lease.resource(), lease));
        frames.ofAsyncBodies.stream()
                .filter(LeaseHandle::isInUseByCallingThread)
                .forEach(lease -> leases.putIfAbsent(lease.resource(), lease));
        retained.forEach(leases::putIfAbsent);
        return List.copyOf(leases.values());
    }

    @Override
    public void forgetLeasesWithoutFrame() {
        stacks.get().withoutFrame.clear();
    }

    /** Returns false if the calling thread holds no lease and therefore cannot be part of a deadlock. */
    boolean mayHoldLease() {
        FrameStack frames = stacks.get();
        return frames.innermost != null || frames.handleCount != frames.closedHandles.get();
    }

    /** Publishes the calling thread's frames for deadlock detection. Each frame is published once. */
    void publish() {
        for (Frame frame = stacks.get().innermost; frame != null && !frame.isPublished; frame = frame.outer) {
            frame.isPublished = true;
            frame.lease.grant().frames().add(RunningBody.thread(), frame);
        }
    }

    void ensureHeld() {
        for (Frame frame = stacks.get().innermost; frame != null; frame = frame.outer) {
            if (!frame.lease.isClosed()) {
                frame.lease.ensureHeld();
            }
        }
    }

    /**
     * Returns a new handle to the lease that an open frame of this thread holds on the resource, or null if there is
     * none.
     */
    @Nullable
    Lease reenter(Resource resource) {
        FrameStack frames = stacks.get();
        Frame frame = frames.innermost == null ? null : frames.byResource.get(resource);
        while (frame != null && (frame.isClosed || frame.lease.isClosed())) {
            frame = frame.outerOfResource;
        }
        return frame == null ? null : frame.lease.reenter();
    }

    private final class Frame implements LeaseFrame, GrantFrames.Entry {

        final LeaseHandle lease;
        private Lease current;
        private final RunningBody body = new RunningBody();
        private final @Nullable Consumer<LeaseLoss> interrupter;

        private final FrameStack frames;
        private @Nullable Frame outer;
        private @Nullable Frame inner;
        private @Nullable Frame outerOfResource;
        private boolean isClosed;
        private boolean isPublished;

        Frame(LeaseHandle lease, FrameStack frames, OnLost onLost) {
            this.frames = frames;
            this.lease = lease;
            this.current = lease;
            if (lease.grant().runningBody == null && lease.grant().waiter.thread == RunningBody.thread()) {
                lease.grant().runningBody = body;
            }
            this.interrupter = onLost == OnLost.INTERRUPT ? loss -> body.interrupt() : null;
            if (interrupter != null) {
                lease.grant().lossListeners().add(interrupter);
            }
        }

        @Override
        public boolean isHoldingGrant() {
            return !lease.isClosed();
        }

        private void unlink() {
            isClosed = true;
            if (isPublished) {
                lease.grant().frames().remove(RunningBody.thread(), this);
            }
            if (lease.grant().runningBody == body) {
                lease.grant().runningBody = null;
            }
            if (outer != null) {
                outer.inner = inner;
            }
            if (inner != null) {
                inner.outer = outer;
            } else {
                frames.innermost = outer;
            }
            frames.byResource.computeIfPresent(lease.grant().waiter.requested, (key, innermost) -> {
                Frame remaining = innermost;
                while (remaining != null && remaining.isClosed) {
                    remaining = remaining.outerOfResource;
                }
                return remaining;
            });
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
            unlink();
            notifyListeners();
            if (interrupter != null) {
                lease.grant().lossListeners().remove(interrupter);
                body.leave();
            }
            if (lease.state() == LeaseState.LOST) {
                throw new LeaseLostException(
                        Objects.requireNonNull(lease.grant().loss()));
            }
        }
    }
}
