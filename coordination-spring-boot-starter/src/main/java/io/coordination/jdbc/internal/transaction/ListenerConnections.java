package io.coordination.jdbc.internal.transaction;

import io.coordination.causal.MessageHandler;
import io.coordination.causal.internal.HandlerInvocation;
import io.coordination.jdbc.internal.connection.KeptConnection;
import io.coordination.jdbc.internal.connection.KeptSession;
import io.coordination.runtime.SerialTask;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Gives listeners their share of a full pool. A listener's few threads would queue behind hundreds of requests for each
 * message, and so fall ever further behind. Once a listener has had to wait, it keeps each connection for the next
 * messages of the same tenant, for up to a second. Thread-safe.
 */
public final class ListenerConnections {

    private static final long SLOW_WAIT_NANOS = Duration.ofMillis(100).toNanos();
    private static final long KEEP_AFTER_SLOW_WAIT_NANOS =
            Duration.ofSeconds(10).toNanos();
    private static final long MAX_AGE_NANOS = Duration.ofSeconds(1).toNanos();

    /** Covers the poll for the next messages. */
    private static final Duration MAX_IDLE_TIME = Duration.ofMillis(100);

    private static final class Kept {

        final KeptConnection connection;
        final Object tenant;

        /** When the first transaction had the connection; null if none has got that far with a known tenant. */
        @Nullable
        Long acquiredAt;

        volatile long idleSince;

        Kept(KeptConnection connection, Object tenant) {
            this.connection = connection;
            this.tenant = tenant;
        }
    }

    private final Map<MessageHandler<?>, Long> slowWaitAt = new ConcurrentHashMap<>();
    private final Map<MessageHandler<?>, Deque<Kept>> idle = new ConcurrentHashMap<>();
    private final SerialTask closer =
            SerialTask.standalone("The return of connections", "coordination-listener-connections", this::closeIdle);

    /** @param transaction runs the transaction, and in it the given callback just before the listener */
    boolean run(PlatformTransactionManager manager, HandlerInvocation invocation, Predicate<Runnable> transaction) {
        long startedAt = System.nanoTime();
        Kept kept = takeOrOpen(manager, invocation, startedAt);
        Runnable beforeListener = () -> {
            long now = System.nanoTime();
            if (invocation.tenant() != null && now - startedAt >= SLOW_WAIT_NANOS) {
                slowWaitAt.put(invocation.handler(), now);
            }
            if (kept != null && kept.acquiredAt == null && !mayStillChooseTenant()) {
                kept.acquiredAt = now;
            }
        };
        if (kept == null) {
            return transaction.test(beforeListener);
        }
        boolean isHandled = false;
        kept.connection.bind();
        try {
            isHandled = transaction.test(beforeListener);
            return isHandled;
        } finally {
            if (kept.connection.unbind() && isHandled && isYoung(kept)) {
                kept.idleSince = System.nanoTime();
                idleOf(invocation.handler()).push(kept);
                closer.requestAfter(MAX_IDLE_TIME);
            } else {
                kept.connection.close();
            }
        }
    }

    /** Returns null if the transaction gets its connection as usual. */
    private @Nullable Kept takeOrOpen(PlatformTransactionManager manager, HandlerInvocation invocation, long now) {
        Long waitedAt = slowWaitAt.get(invocation.handler());
        if (waitedAt == null || now - waitedAt > KEEP_AFTER_SLOW_WAIT_NANOS) {
            return null;
        }
        Object tenant = Objects.requireNonNull(invocation.tenant()).get();
        Deque<Kept> candidates = idleOf(invocation.handler());
        for (Kept candidate : List.copyOf(candidates)) {
            if (candidate.tenant.equals(tenant) && candidates.remove(candidate)) {
                return candidate;
            }
        }
        // A listener must not have more connections than calls, so one of another tenant makes room
        Optional.ofNullable(candidates.pollLast()).ifPresent(other -> other.connection.close());
        KeptConnection connection = manager instanceof DataSourceTransactionManager jdbc
                ? KeptConnection.Jdbc.open(jdbc)
                : OptionalLibraries.HAS_HIBERNATE ? KeptSession.open(manager) : null;
        return connection == null ? null : new Kept(connection, tenant);
    }

    private Deque<Kept> idleOf(MessageHandler<?> listener) {
        return idle.computeIfAbsent(listener, key -> new ConcurrentLinkedDeque<>());
    }

    /** With a lazy connection, the listener's own code may decide where the connection leads. */
    private static boolean mayStillChooseTenant() {
        return TransactionSynchronizationManager.getResourceMap().values().stream()
                .anyMatch(resource -> resource instanceof ConnectionHolder holder
                        && TransactionConnection.isUnusedLazyProxy(holder.getConnection()));
    }

    private static boolean isYoung(Kept kept) {
        return kept.acquiredAt != null && System.nanoTime() - kept.acquiredAt < MAX_AGE_NANOS;
    }

    private void closeIdle() {
        for (Deque<Kept> connections : idle.values()) {
            for (Kept kept : List.copyOf(connections)) {
                if (System.nanoTime() - kept.idleSince < MAX_IDLE_TIME.toNanos()) {
                    closer.requestAfter(MAX_IDLE_TIME.dividedBy(2));
                } else if (connections.remove(kept)) {
                    kept.connection.close();
                }
            }
        }
    }
}
