package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.Outbox.Row;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.SanitizingLogger;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Sends the messages that other processes have left in the outbox. Each process holds a lock while it runs. A process that gets the
 * lock of another one sends its messages. If that one runs after all, both may send a message, with the same id and in the same order.
 */
final class AbandonedMessages {

    private static final Logger log = SanitizingLogger.named("io.coordination.causal");

    private static final String LOCK = "coordination-outbox";
    private static final long PAUSE = Duration.ofSeconds(2).toNanos();
    private static final long FORGETS = Duration.ofHours(1).toNanos();
    private static final int PAGE = 64;

    private final DurableMessages messages;
    private final Outbox outbox;
    private final DistributedLockManager locks;
    private final Set<Inbox> inboxes = ConcurrentHashMap.newKeySet();

    /** The lock of this process. */
    private volatile @Nullable Lease own;

    /** The oldest message of each process at the last look. A process whose oldest message has changed runs. */
    private volatile Map<ProcessId, Long> before = Map.of();

    private volatile long forgetAt = Long.MIN_VALUE;

    private volatile boolean isClosed;

    AbandonedMessages(DurableMessages messages, DistributedLockManager locks) {
        this.messages = messages;
        this.outbox = messages.outbox;
        this.locks = locks;
    }

    /** Removes senders from this inbox when none of their messages comes any more. */
    void watch(Inbox inbox) {
        inboxes.add(inbox);
    }

    void start() {
        messages.workers.execute(this::look);
    }

    /** Other processes may send the messages of this one from now on. */
    void close() {
        isClosed = true;
        release();
    }

    private void release() {
        Lease lease = own;
        if (lease != null) {
            lease.close();
        }
    }

    private void look() {
        try {
            if (own == null || own.state() == LeaseState.LOST) {
                own = take(messages.self);
            }
            Map<ProcessId, Long> oldest = outbox.owners();
            for (Map.Entry<ProcessId, Long> each : oldest.entrySet()) {
                boolean isStuck = each.getValue().equals(before.get(each.getKey()));
                if (isStuck && !each.getKey().equals(messages.self)) {
                    takeOver(each.getKey());
                }
            }
            before = oldest;
            forget();
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
        } catch (LockNotAcquiredException unavailable) {
            log.debug("The outbox is searched later for messages of instances that have ended", unavailable);
        } catch (RuntimeException failure) {
            // A stop ends a takeover, and leaves the rest in the outbox
            boolean isStopping = isClosed
                    || failure.getCause() instanceof NotConfirmedException
                    || failure.getCause() instanceof MessageRefusedException;
            log.atLevel(isStopping ? Level.DEBUG : Level.WARN)
                    .log(
                            "The outbox was not searched for messages of instances that have ended: {}",
                            failure.toString());
        }
        if (isClosed) {
            release();
        } else {
            messages.runAfter(own == null ? PAUSE / 10 : PAUSE, this::look);
        }
    }

    /** Removes processes from inboxes that have ended, and have no messages in the outbox. */
    private void forget() throws InterruptedException {
        long now = messages.time.nanos();
        if (now < forgetAt) {
            return;
        }
        forgetAt = now + FORGETS;
        for (Inbox inbox : inboxes) {
            Set<ProcessId> gone = new HashSet<>(inbox.senders());
            gone.removeIf(sender -> Envelope.process(sender).equals(sender));
            gone.removeAll(outbox.senders());
            for (ProcessId sender : gone) {
                Lease lease = take(Envelope.process(sender));
                if (lease != null) {
                    inbox.forget(sender);
                    lease.close();
                }
            }
        }
    }

    /** Takes the lock of a process. Null if it is held. */
    private @Nullable Lease take(ProcessId process) throws InterruptedException {
        Resource resource = Resource.of(LOCK, process.toString());
        LockOptions options = locks.optionsFor(resource)
                .withWaitAtMost(Duration.ZERO)
                .withMinimumHold(Duration.ZERO)
                .withMaximumHold(LockOptions.LONGEST)
                .withRenew(true);
        return locks.tryAcquire(resource, options).orElse(null);
    }

    private void takeOver(ProcessId owner) throws InterruptedException {
        Lease lease = take(owner);
        if (lease == null) {
            return;
        }
        try (lease) {
            List<Row> page = outbox.first(owner, PAGE);
            log.info("{} has ended and left messages in the outbox. This instance sends them.", owner);
            while (!page.isEmpty() && !isClosed) {
                // Messages that were sent belong to this process now, and are not in the next page
                CompletableFuture.allOf(page.stream().map(this::send).toArray(CompletableFuture[]::new))
                        .join();
                page = outbox.first(owner, PAGE);
            }
        }
    }

    private CompletableFuture<MessageId> send(Row row) {
        PendingMessage message = new PendingMessage(row.topic(), row.payload(), PublishOptions.defaults()).in(row);
        messages.reserve(message);
        messages.add(message);
        return message.stage();
    }
}
