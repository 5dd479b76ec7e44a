package io.coordination.spring.websocket;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.MalformedMessageException;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.Workers;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;

/** Runs tasks sequentially on a dedicated thread, and limits the total size of the queued messages. */
final class SerialQueue {
    private static final Logger log = SanitizingLogger.named("io.coordination.websocket");
    private static final int MAX_QUEUED_BYTES = 16 << 20;
    private static final int MESSAGE_OVERHEAD_BYTES = 128;

    private final Executor executor;
    private final Semaphore capacity = new Semaphore(MAX_QUEUED_BYTES);

    SerialQueue(String name) {
        executor = Workers.atMost(1, Integer.MAX_VALUE, name);
    }

    void execute(Runnable task) {
        executor.execute(task);
    }

    /** Queues a message. Returns false and drops the message if the queue is full. */
    boolean offer(ProcessId from, Body body, Channel.Receiver receiver) {
        if (!capacity.tryAcquire(body.length() + MESSAGE_OVERHEAD_BYTES)) {
            return false;
        }
        // Copy the body, because a slice would retain the whole array
        Body copy = Body.of(body.bytes());
        executor.execute(() -> {
            try {
                receiver.received(from, copy);
            } catch (MalformedMessageException | RuntimeException failure) {
                log.warn("Dropping a broker message from {}.", from, failure);
            } finally {
                capacity.release(copy.length() + MESSAGE_OVERHEAD_BYTES);
            }
        });
        return true;
    }
}
