package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.Lease;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.Resource;
import io.coordination.runtime.SystemScheduler;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Takes one lock from a single voter in memory, once in each JVM. A follower may take its first lock when the leader steps down,
 * and would load classes while the group has no leader.
 */
final class WarmUp {

    private static final AtomicBoolean IS_DONE = new AtomicBoolean();

    private WarmUp() {}

    static void once() {
        if (IS_DONE.compareAndSet(false, true)) {
            boolean unused = run();
        }
    }

    /** Returns whether the lock was granted. */
    static boolean run() {
        ProcessId self = new ProcessId("warm-up", 1);
        PeerGroup group = new PeerGroup(List.of(self.nodeId()), Duration.ofMinutes(1), Duration.ofMinutes(1), false);
        AtomicLong micros = new AtomicLong(1);
        TimeSource time = () -> new Moment(1_000 * micros.get(), micros.get());
        try (var timer = new SystemScheduler(time);
                var store = new PeerLeaseStoreBuilder(self, group, time, timer, envelope -> {}).build();
                var locks = new LockManagerBuilder()
                        .process(self)
                        .timeSource(time)
                        .scheduler(timer)
                        .store(store)
                        .build()) {
            // A new voter waits for as long as its grants last
            micros.set(TimeUnit.MINUTES.toMicros(2));
            store.start();
            Resource resource = Resource.named("warm-up");
            Lease lease =
                    locks.acquireAsync(resource, locks.optionsFor(resource)).getNow(null);
            if (lease != null) {
                lease.close();
            }
            return lease != null;
        }
    }
}
