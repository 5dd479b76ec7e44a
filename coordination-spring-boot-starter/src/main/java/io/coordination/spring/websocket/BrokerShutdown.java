package io.coordination.spring.websocket;

import io.coordination.Internal;
import io.coordination.channel.Channel;
import io.coordination.channel.Lane;
import io.coordination.channel.PeerChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.web.socket.messaging.SubProtocolWebSocketHandler;

/**
 * Ensures that the last frames sent during shutdown reach the other instances. Each step blocks for a bounded time.
 *
 * @hidden
 */
@Internal
public final class BrokerShutdown {
    private static final Logger log = LoggerFactory.getLogger("io.coordination.websocket");
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String BROKER_EXECUTOR = "brokerChannelExecutor";

    private final ListableBeanFactory beans;

    /** Creates an instance that looks up its beans at shutdown. */
    public BrokerShutdown(ListableBeanFactory beans) {
        this.beans = beans;
    }

    /**
     * Closes the browser sessions, which Spring would do only after the links have closed. Then waits for the
     * asynchronous tasks that this triggers, such as {@code @Async} disconnect listeners.
     */
    public void closeSessions() {
        Map<String, Integer> baseline = countUnfinishedTasks();
        beans.getBeansOfType(SubProtocolWebSocketHandler.class, false, false).values().stream()
                .filter(SubProtocolWebSocketHandler::isRunning)
                .forEach(SubProtocolWebSocketHandler::stop);
        if (!await(() -> findBusyExecutors(baseline).isEmpty())) {
            log.warn(
                    "The executors {} are still busy {} s after the browser sessions were closed."
                            + " Frames that their tasks send later may not reach other instances."
                            + " Keep listeners of SessionDisconnectEvent short.",
                    findBusyExecutors(baseline),
                    TIMEOUT.toSeconds());
        }
    }

    /**
     * Waits until the links have sent the queued frames. A closing link sends only the frames that fit into its flow
     * control window.
     */
    public void flush(Channel channel) {
        if (!await(() -> countUnfinishedTasks().getOrDefault(BROKER_EXECUTOR, 0) == 0 && !hasQueuedFrames(channel))) {
            log.warn(
                    "Frames for the browsers of other instances are still queued after {} s."
                            + " This instance is stopping anyway, so they may be lost."
                            + " Check whether another instance or the store is slow.",
                    TIMEOUT.toSeconds());
        }
    }

    private static boolean hasQueuedFrames(Channel channel) {
        return channel instanceof PeerChannel links && links.waiting(Lane.DATA) > 0;
    }

    private List<String> findBusyExecutors(Map<String, Integer> baseline) {
        return countUnfinishedTasks().entrySet().stream()
                .filter(pool -> pool.getValue() > baseline.getOrDefault(pool.getKey(), 0))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the number of unfinished tasks by executor bean name. */
    private Map<String, Integer> countUnfinishedTasks() {
        Map<String, Integer> tasks = new HashMap<>();
        beans.getBeansOfType(ThreadPoolTaskExecutor.class, false, false)
                .forEach((name, pool) -> tasks.put(name, pool.getQueueSize() + pool.getActiveCount()));
        return tasks;
    }

    private static boolean await(BooleanSupplier condition) {
        return Polling.awaitCondition(System.nanoTime() + TIMEOUT.toNanos(), condition);
    }
}
