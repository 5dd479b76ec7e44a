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
    private static final int MOST_BYTES = 16 << 20;
    private static final int OVERHEAD = 128;

    private final Executor thread;
    private final Semaphore room = new Semaphore(MOST_BYTES);

    SerialQueue(String name) {
        thread = Workers.atMost(1, Integer.MAX_VALUE, name);
    }

    void execute(Runnable task) {
        thread.execute(task);
    }

    /** Queues a message. Returns false and drops the message if the queue is full. */
    boolean offer(ProcessId from, Body body, Channel.Receiver receiver) {
        if (!room.tryAcquire(body.length() + OVERHEAD)) {
            return false;
        }
        // Copy the body, because a slice would retain the whole array
        Body own = Body.of(body.bytes());
        thread.execute(() -> {
            try {
                receiver.received(from, own);
            } catch (MalformedMessageException | RuntimeException failure) {
                log.warn("Dropping a broker message from {}.", from, failure);
            } finally {
                room.release(own.length() + OVERHEAD);
            }
        });
        return true;
    }
}
