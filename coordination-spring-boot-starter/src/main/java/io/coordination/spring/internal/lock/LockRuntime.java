package io.coordination.spring.internal.lock;

import io.coordination.channel.Channel;
import io.coordination.deadlock.DeadlockDetector;
import io.coordination.lock.Acquisition;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockStatus;
import io.coordination.lock.LongWaits;
import io.coordination.runtime.RunningBody;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.internal.annotation.ProxyMethod;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.lifecycle.ShutdownAwaiter;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.permits.PermitLimits;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.springframework.beans.factory.ListableBeanFactory;

/** Checks the locks against those of linked instances, and lets their work end before the application closes. */
public record LockRuntime(DistributedLockManager locks, StartGate links, ListableBeanFactory beans)
        implements FeatureRuntime {

    @Override
    public void register(Lifecycles lifecycles) {
        lifecycles.add("LockManager", Phases.LOCKS).onClose(() -> whenLocksReleased(lifecycles.shutdown));
        if (beans.containsBeanDefinition("coordinationDeadlockDetector")) {
            // Each instance in a deadlock has a long wait, so all of them open their links
            findLongWaits().ifPresent(waits -> {
                waits.addListener(links::open);
                if (!waits.list().isEmpty()) {
                    links.open();
                }
            });
        }
        lifecycles.add("LockChecks", Phases.RECEIVERS).behind(links).onFirstStart(() -> {
            beans.getBeanProvider(DeadlockDetector.class).getIfAvailable();
            if (beans.containsBeanDefinition("coordinationPermitLimits") && isShared()) {
                beans.getBean(PermitLimits.class).compareWithPeers(beans.getBean(Channel.class));
            }
        });
    }

    public Optional<LongWaits> findLongWaits() {
        // An application aspect may have wrapped the manager in a proxy
        Object own = Objects.requireNonNull(ProxyMethod.getUltimateTarget(beans.getBean("coordinationLockManager")));
        return isShared() ? LockManagerBuilder.findLongWaits((DistributedLockManager) own) : Optional.empty();
    }

    /** With the local store, the same resource is a different lock on each instance. */
    private boolean isShared() {
        return !beans.getBean(CoordinationNode.class).store().equals("local");
    }

    /**
     * Returns a future that completes when the locks have been released. Does not wait for minimum hold times, which
     * the store enforces after the manager has closed. Must be called on the thread that closes the application.
     */
    private CompletableFuture<?> whenLocksReleased(ShutdownAwaiter shutdown) {
        // Outside a lock scope, the closing thread may have passed its leases to other threads
        Thread closingThread = locks.current().isPresent() ? Thread.currentThread() : null;
        Predicate<Thread> isStuck = thread -> thread.equals(closingThread) || RunningBody.isExiting(thread);
        CompletableFuture<?> released = locks.whenIdle();
        return shutdown.pollUntil(() -> locks.locks().stream().noneMatch(lock -> hasWork(lock, isStuck)))
                .thenCompose(ignored -> shutdown.withStoreTimeout(
                        locks.locks().isEmpty() ? released : CompletableFuture.completedFuture(true)));
    }

    private boolean hasWork(LockStatus lock, Predicate<Thread> isStuck) {
        LockStatus.Held held = lock.held();
        if (held == null || held.state() == LeaseState.RELEASED) {
            return lock.waiting() > 0;
        }
        return locks.acquisitions(lock.resource(), 1).stream()
                .map(Acquisition::thread)
                .filter(Objects::nonNull)
                .noneMatch(isStuck);
    }
}
