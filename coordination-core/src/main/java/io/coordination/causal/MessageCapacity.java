package io.coordination.causal;

import io.coordination.causal.MessageRefusedException.Reason;
import io.coordination.channel.Body;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.work.internal.Headers;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Limits the total size of messages that wait in memory for a commit, or to be sent after it. Thread-safe. */
final class MessageCapacity {

    /** The bytes reserved for each message in addition to its payload. */
    private static final int OVERHEAD_BYTES = 256;

    private final RefusalFactory refusalFactory;
    private final int maxBytes;
    private final Semaphore freeBytes;

    MessageCapacity(RefusalFactory refusalFactory, long maxBytes) {
        this.refusalFactory = refusalFactory;
        this.maxBytes = (int) Math.min(maxBytes, Integer.MAX_VALUE);
        this.freeBytes = new Semaphore(this.maxBytes);
    }

    /**
     * The caller must later call {@link #release}. Handlers never wait, because other instances may be waiting for
     * them.
     */
    void reserve(String topic, Body payload, PublishOptions options) {
        Duration timeout = HandlerCall.isHandling() ? Duration.ZERO : options.waitAtMost();

        InterruptedException interrupt = null;
        try {
            if (freeBytes.tryAcquire(bytesOf(payload, options), timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
            interrupt = interrupted;
        }
        throw refusalFactory.create(
                topic,
                Reason.NO_ROOM,
                "Messages of open transactions, and committed messages waiting for other instances,"
                        + " have reached the limit of " + maxBytes
                        + " bytes. Publish less in one transaction, see /actuator/coordination for the instances"
                        + " that are behind, or raise coordination.messages.unhandled-bytes.",
                interrupt);
    }

    /** Like {@link #reserve}, without a timeout. */
    void await(Body payload, PublishOptions options) {
        freeBytes.acquireUninterruptibly(bytesOf(payload, options));
    }

    void release(Body payload, PublishOptions options) {
        freeBytes.release(bytesOf(payload, options));
    }

    private int bytesOf(Body payload, PublishOptions options) {
        return Math.min(
                maxBytes, payload.length() + Headers.of(options.headers()).bytes() + OVERHEAD_BYTES);
    }
}
