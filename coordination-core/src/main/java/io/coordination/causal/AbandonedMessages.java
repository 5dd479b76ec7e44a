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
 * Sends the messages that other processes have left in the outbox. Each process holds a lock while it runs, and a
 * process that acquires the lock of another process sends that process's messages. If the other process is in fact
 * still running, both may send a message, but with the same id and in the same order.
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

    /** The lease on this process's own lock. */
    private volatile @Nullable Lease own;

    /**
     * The oldest message of each process at the last scan. A process whose oldest message has changed is still running.
     */
    private volatile Map<ProcessId, Long> before = Map.of();

    private volatile long forgetAt = Long.MIN_VALUE;

    private volatile boolean isClosed;

    AbandonedMessages(DurableMessages messages, DistributedLockManager locks) {
        this.messages = messages;
        this.outbox = messages.outbox;
        this.locks = locks;
    }

    /** Registers an inbox from which senders are removed once no more of their messages can arrive. */
    void watch(Inbox inbox) {
        inboxes.add(inbox);
    }

    void start() {
        messages.workers.execute(this::look);
    }

    /** Releases the lock, after which other processes may send this process's messages. */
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
            log.debug("Postponed scanning the outbox for messages of terminated instances", unavailable);
        } catch (RuntimeException failure) {
            // A shutdown aborts a takeover, and leaves the remaining messages in the outbox
            boolean isStopping = isClosed
                    || failure.getCause() instanceof NotConfirmedException
                    || failure.getCause() instanceof MessageRefusedException;
            log.atLevel(isStopping ? Level.DEBUG : Level.WARN)
                    .log(
                            "Could not scan the outbox for messages of terminated instances: {}",
                            failure.toString());
        }
        if (isClosed) {
            release();
        } else {
            messages.runAfter(own == null ? PAUSE / 10 : PAUSE, this::look);
        }
    }

    /** Removes from the inboxes all processes that have terminated and have no messages in the outbox. */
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

    /** Tries to acquire the lock of a process. Returns null if the lock is held. */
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
            log.info("{} has terminated and left messages in the outbox. This instance is sending them.", owner);
            while (!page.isEmpty() && !isClosed) {
                // Sent messages now belong to this process, so they do not appear in the next page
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
