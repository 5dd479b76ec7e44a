package io.coordination.lock;

import io.coordination.lock.internal.FenceableLease;
import io.coordination.lock.internal.LeaseListener;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.runtime.internal.ThreadState;
import io.coordination.time.TimeSource;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Calls the {@link LeaseListener}s and the {@link LockedWorkListener}s of a manager. */
final class Listeners {

    private static final CompletableFuture<Boolean> UNCHECKED = CompletableFuture.completedFuture(true);

    final List<LeaseListener> all;
    private final List<LockedWorkListener> workListeners;
    private final TimeSource time;
    private final ThreadState<LastCall> lastCall = new ThreadState<>(LastCall::new);

    private static final class LastCall {

        long startedAt = Long.MIN_VALUE;

        /** Distinguishes a repeated call from a new grant if the clock has not advanced. */
        @Nullable
        FencingToken token;
    }

    Listeners(Collection<LeaseListener> all, List<LockedWorkListener> workListeners, TimeSource time) {
        this.all = List.copyOf(all);
        this.workListeners = List.copyOf(workListeners);
        this.time = time;
    }

    /** Returns the first answer that is not null. */
    <T> @Nullable T ask(Function<LeaseListener, @Nullable T> question) {
        for (LeaseListener listener : all) {
            T answer = question.apply(listener);
            if (answer != null) {
                return answer;
            }
        }
        return null;
    }

    /** See {@link LeaseListener#check}. */
    CompletableFuture<Boolean> check(List<Lease> granted, List<LeaseOwner> waiting) {
        return Objects.requireNonNullElse(
                granted.isEmpty() ? null : ask(listener -> listener.check(granted, waiting)), UNCHECKED);
    }

    void onThreadChanged() {
        all.forEach(LeaseListener::onThreadChanged);
    }

    /** Calls the work listeners, unless they have already run on the calling thread since the lease was granted. */
    void beforeWork(FenceableLease lease, long grantedAt) {
        if (workListeners.isEmpty()) {
            return;
        }
        LastCall last = lastCall.get();
        if (last.startedAt < grantedAt
                || (last.startedAt == grantedAt && !lease.peekToken().equals(last.token))) {
            long startedAt = time.nanos();
            workListeners.forEach(listener -> listener.beforeWork(lease));
            last.startedAt = startedAt;
            last.token = lease.peekToken();
        }
    }
}
