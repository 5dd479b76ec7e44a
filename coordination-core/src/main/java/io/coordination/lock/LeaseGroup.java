package io.coordination.lock;

import io.coordination.lock.internal.Leases;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Combines the leases of a {@link LockSet} into one lease, which is held only while all of them are. Entering the group
 * opens one {@link LeaseFrame} (a scope that binds a lease to the thread) for each lease.
 */
final class LeaseGroup implements Lease {
    private static final List<LeaseState> STATES_BY_SEVERITY =
            List.of(LeaseState.LOST, LeaseState.RELEASED, LeaseState.AT_RISK, LeaseState.HELD);

    private final Map<Resource, Lease> byResource;
    private final List<Lease> leases;

    /** @param byResource the leases in acquisition order; must not be modified afterwards */
    LeaseGroup(Map<Resource, Lease> byResource) {
        this.byResource = Collections.unmodifiableMap(byResource);
        this.leases = List.copyOf(byResource.values());
    }

    @Override
    public Map<Resource, Lease> byResource() {
        return byResource;
    }

    @Override
    public Resource resource() {
        return leases.get(0).resource();
    }

    @Override
    public Holder holder() {
        return leases.get(0).holder();
    }

    @Override
    public FencingToken token() {
        return leases.get(0).token();
    }

    @Override
    public LeaseState state() {
        return leases.stream()
                .map(Lease::state)
                .min(Comparator.comparingInt(STATES_BY_SEVERITY::indexOf))
                .orElseThrow();
    }

    @Override
    public Duration remaining() {
        return leases.stream()
                .map(Lease::remaining)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    @Override
    public void ensureHeld() {
        // A lease that was closed early must not hide the loss of another one
        leases.forEach(Leases::throwIfLost);
        leases.forEach(Lease::ensureHeld);
    }

    @Override
    public void onLost(Consumer<? super LeaseLoss> listener) {
        Objects.requireNonNull(listener, "listener");
        AtomicBoolean wasCalled = new AtomicBoolean();
        for (Lease lease : leases) {
            lease.onLost(loss -> {
                if (wasCalled.compareAndSet(false, true)) {
                    listener.accept(loss);
                }
            });
        }
    }

    @Override
    public void holdFor(Duration atLeast, Duration atMost) {
        ensureHeld();
        leases.forEach(lease -> lease.holdFor(atLeast, atMost));
    }

    @Override
    public Lease reenter() {
        leases.forEach(Leases::throwIfLost);
        Map<Resource, Lease> handles = new LinkedHashMap<>();
        try {
            byResource.forEach((resource, lease) -> handles.put(resource, lease.reenter()));
        } catch (RuntimeException failure) {
            handles.values().forEach(Lease::close);
            throw failure;
        }
        return new LeaseGroup(handles);
    }

    @Override
    public LeaseFrame enter() {
        ensureHeld();
        LeaseHandle.prepareThreadFor(this, false);
        Deque<LeaseFrame> frames = new ArrayDeque<>();
        try {
            for (Lease lease : leases) {
                frames.push(lease.enter());
            }
        } catch (RuntimeException | Error failure) {
            try {
                closeFrames(frames);
            } catch (LeaseLostException lost) {
                failure.addSuppressed(lost);
            }
            throw failure;
        }
        ThreadHolds.setCurrent(frames.getFirst(), this);
        return () -> closeFrames(frames);
    }

    @Override
    public Runnable attach() {
        Deque<LeaseFrame> frames = new ArrayDeque<>();
        LeaseHandle.forEach(this, lease -> frames.push(lease.pushFrame(OnLost.REPORT)));
        if (frames.size() < leases.size()) {
            // The application has wrapped some leases, so use the default implementation
            frames.forEach(LeaseFrame::leave);
            return Lease.super.attach();
        }
        ThreadHolds.setCurrent(frames.getFirst(), this);
        return () -> frames.forEach(LeaseFrame::leave);
    }

    /** Closes all frames, even if one of them reports a loss. */
    private static void closeFrames(Deque<LeaseFrame> frames) {
        LeaseLostException firstLoss = null;
        for (LeaseFrame frame : frames) {
            try {
                frame.close();
            } catch (LeaseLostException lost) {
                firstLoss = firstLoss == null ? lost : firstLoss;
            }
        }
        if (firstLoss != null) {
            throw firstLoss;
        }
    }

    /** Closes the first lease last, so that its next holder finds the other resources free. */
    @Override
    public void close() {
        leases.reversed().forEach(Lease::close);
    }

    /** Closes all leases before waiting, so that their releases share one call to the store. */
    @Override
    public boolean closeAndWait() {
        return Leases.closeAndWait(leases.reversed());
    }

    @Override
    public CompletableFuture<Boolean> closeAsync() {
        close();
        List<CompletableFuture<Boolean>> releases =
                leases.stream().map(Lease::closeAsync).toList();
        return CompletableFuture.allOf(releases.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> releases.stream().allMatch(CompletableFuture::join));
    }

    @Override
    public String toString() {
        return leases.get(0) + (leases.size() == 1 ? "" : ", and " + (leases.size() - 1) + " more");
    }
}
