package io.coordination.spring.internal.lifecycle;

import io.coordination.causal.DeadLetter;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.MessageObserver.MemberLeft;
import io.coordination.causal.MessageObserver.MessagesSkipped;
import io.coordination.channel.MemberChange;
import io.coordination.connection.ConnectionStatus;
import io.coordination.lock.LeaseLoss;
import io.coordination.lock.LockObserver;
import io.coordination.operation.OperationObserver;
import io.coordination.operation.OperationStatus;
import io.coordination.operation.RollbackReport;
import io.coordination.runtime.EffectQueue;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.spring.event.OperationsStalled;
import io.coordination.spring.event.RollbackFailed;
import io.coordination.spring.event.StateChanged;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateObserver;
import io.coordination.state.TransitionRecord;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Publishes all application events of the starter. Unless a method states otherwise, events are published on threads
 * that listeners may block. Audit events are not published here: they require Actuator, so {@code Operator} publishes
 * them.
 */
public final class ApplicationEvents implements LockObserver, OperationObserver, MessageObserver, StateObserver {

    static final int MAX_PENDING_MESSAGES = 1_000;
    private static final int MAX_PENDING_CHANGES = 10_000;

    private static final Logger log = SanitizingLogger.named(ApplicationEvents.class.getName());

    private final ApplicationEventPublisher publisher;
    private final Executor executor;
    private final OrderedPublisher messageEvents =
            new OrderedPublisher(MAX_PENDING_MESSAGES, "To keep every dead letter, define a bean of type DeadLetters.");
    private final OrderedPublisher stateEvents =
            new OrderedPublisher(MAX_PENDING_CHANGES, "Query the state managers for the current states.");
    private final OrderedPublisher memberEvents =
            new OrderedPublisher(MAX_PENDING_CHANGES, "Query the Channel for the current members.");
    /** Ids of operations whose rollback was published as failed while it was still running. */
    private final Set<String> abandonedRollbacks = ConcurrentHashMap.newKeySet();

    public ApplicationEvents(ApplicationEventPublisher publisher, Executor executor) {
        this.publisher = publisher;
        this.executor = executor;
    }

    @Override
    public void lost(LeaseLoss loss) {
        executor.execute(() -> publish(loss));
    }

    @Override
    public void rollbackAbandoned(RollbackReport partialReport) {
        abandonedRollbacks.add(partialReport.id());
        executor.execute(() -> publish(new RollbackFailed(partialReport)));
    }

    @Override
    public void rolledBack(RollbackReport report) {
        boolean isAlreadyPublished = abandonedRollbacks.remove(report.id());
        if (!isAlreadyPublished && (report.timedOut() || report.failure() != null)) {
            executor.execute(() -> publish(new RollbackFailed(report)));
        }
    }

    @Override
    public void stalled(Duration since, List<OperationStatus> running) {
        executor.execute(() -> publish(new OperationsStalled(since, running)));
    }

    @Override
    public void deadLetter(DeadLetter letter) {
        messageEvents.add(letter);
    }

    @Override
    public void left(MemberLeft left) {
        messageEvents.add(left);
    }

    @Override
    public void skipped(MessagesSkipped skipped) {
        messageEvents.add(skipped);
    }

    @Override
    public void changed(AtomicStateManager<?, ?> manager, TransitionRecord<?> transition) {
        stateEvents.add(new StateChanged(manager.name(), manager.definition().name(), transition));
    }

    public void onConnectionChanged(ConnectionStatus connection) {
        stateEvents.add(connection);
    }

    public void onMemberChanged(MemberChange change) {
        memberEvents.add(change);
    }

    /** Publishes on the calling thread, with this object as the source. */
    public void publishReadiness(ReadinessState state) {
        AvailabilityChangeEvent.publish(publisher, this, state);
    }

    private void publish(Object event) {
        try {
            publisher.publishEvent(event);
        } catch (RuntimeException e) {
            log.error("A listener failed to handle {}; other listeners may not have been notified.", event, e);
        }
    }

    /** Publishes events in order. If listeners are too slow, newer events are dropped to bound memory use. */
    private final class OrderedPublisher {

        private final int maxPending;
        private final String advice;
        private final EffectQueue queue = new EffectQueue();
        private final AtomicInteger pending = new AtomicInteger();
        private volatile boolean isDropping;

        OrderedPublisher(int maxPending, String advice) {
            this.maxPending = maxPending;
            this.advice = advice;
        }

        void add(Object event) {
            if (pending.incrementAndGet() > maxPending) {
                pending.decrementAndGet();
                if (!isDropping) {
                    isDropping = true;
                    log.warn(
                            "Event listeners are too slow: {} events are pending."
                                    + " {} is not published, nor are later events until the backlog shrinks. {}",
                            maxPending,
                            event,
                            advice);
                }
                return;
            }
            queue.add(() -> {
                pending.decrementAndGet();
                isDropping = false;
                publish(event);
            });
            executor.execute(queue::run);
        }
    }
}
