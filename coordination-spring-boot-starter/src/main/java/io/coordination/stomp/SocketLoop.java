package io.coordination.stomp;

import io.coordination.runtime.Workers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The event loop of a transport. Its thread waits on all sockets and runs tasks and timers, none of which may block.
 *
 * <p>Thread-safe.
 */
final class SocketLoop implements Executor, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SocketLoop.class);

    private static final int READ_BUFFER_SIZE = 256 * 1024;
    private static final int MAX_TASKS_PER_ITERATION = 256;

    @FunctionalInterface
    interface SocketHandler {

        /** Called on the loop thread when the socket is readable or writable. */
        void onReady(SelectionKey key);
    }

    private record Timer(long dueAt, Object owner, Runnable task) {}

    private final Selector selector;
    private final Thread thread = Workers.newThread("coordination-link", this::run);
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile boolean closed;
    private volatile boolean terminated;

    // Guarded by its own monitor
    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>((first, second) -> Long.signum(first.dueAt - second.dueAt));

    // Confined to the loop thread
    private final ByteBuffer readBuffer = ByteBuffer.allocateDirect(READ_BUFFER_SIZE);

    SocketLoop() {
        try {
            this.selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot open links: this process cannot open any more files.", e);
        }

        // Otherwise the thread would retain the class loader of the thread that opens the first link
        thread.setContextClassLoader(SocketLoop.class.getClassLoader());
    }

    /** Schedules the task. If the loop has already terminated, runs it immediately on the calling thread. */
    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (terminated) {
            runTasks(Integer.MAX_VALUE);
        } else if (started.compareAndSet(false, true)) {
            thread.start();
        } else if (Thread.currentThread() != thread) {
            selector.wakeup();
        }
    }

    /**
     * Sets a timer, which is dropped if the loop terminates first. The timer retains its owner until it runs or is
     * canceled.
     */
    void schedule(Duration delay, Object owner, Runnable task) {
        Timer timer = new Timer(System.nanoTime() + delay.toNanos(), owner, task);
        synchronized (timers) {
            timers.add(timer);
        }
        if (Thread.currentThread() != thread) {
            selector.wakeup();
        }
    }

    /** Cancels all timers of this owner. */
    void cancel(Object owner) {
        synchronized (timers) {
            timers.removeIf(timer -> timer.owner.equals(owner));
        }
    }

    /** Registers a channel with the selector. Must be called on the loop thread. */
    SelectionKey register(SelectableChannel channel, int interestOps, SocketHandler handler)
            throws ClosedChannelException {
        return channel.register(selector, interestOps, handler);
    }

    /** Call this after another thread has changed the interest set of a key. */
    void wakeUp() {
        selector.wakeup();
    }

    /** Waits until closed channels have released their ports, which happens only during a selection. */
    void awaitClosedChannels() {
        CountDownLatch selected = new CountDownLatch(1);
        execute(() -> {
            try {
                if (selector.isOpen()) {
                    // A ready socket is selected again by the next iteration
                    selector.selectNow(key -> {});
                }
            } catch (IOException e) {
                LOG.debug("Failed to release closed sockets.", e);
            } finally {
                selected.countDown();
            }
        });
        try {
            if (Thread.currentThread() != thread
                    && !selected.await(Limits.CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.debug("The link thread is busy, so the port stays open a little longer.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns an empty buffer for one read. Must be called on the loop thread. */
    ByteBuffer readBuffer() {
        return readBuffer.clear();
    }

    boolean isClosed() {
        return closed;
    }

    /** Runs the pending tasks and closes all sockets. */
    @Override
    public void close() {
        closed = true;
        execute(() -> {});
        if (Thread.currentThread() != thread) {
            try {
                // The port is released only when the thread has exited
                thread.join(Limits.CLOSE_TIMEOUT.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void run() {
        try {
            while (!closed || !tasks.isEmpty()) {
                waitForSockets();
                // Limit the number of tasks per iteration, so that tasks cannot starve the sockets
                runTasks(MAX_TASKS_PER_ITERATION);
                runDueTimers();
            }
            for (SelectionKey key : selector.keys()) {
                key.channel().close();
            }
            selector.close();
        } catch (IOException e) {
            LOG.error("The link thread has stopped, so links no longer work. Please report this.", e);
        } finally {
            terminated = true;
            runTasks(Integer.MAX_VALUE);
        }
    }

    private void waitForSockets() throws IOException {
        Consumer<SelectionKey> dispatcher = key -> runGuarded(() -> ((SocketHandler) key.attachment()).onReady(key));
        OptionalLong next = nextTimerDueAt();
        if (!tasks.isEmpty()) {
            selector.selectNow(dispatcher);
        } else if (next.isEmpty()) {
            selector.select(dispatcher);
        } else {
            selector.select(dispatcher, Math.max(0, next.getAsLong() - System.nanoTime()) / 1_000_000 + 1);
        }
    }

    /** Returns only the due time, so that a waiting loop does not retain a timer that is canceled in the meantime. */
    private OptionalLong nextTimerDueAt() {
        synchronized (timers) {
            Timer next = timers.peek();
            return next == null ? OptionalLong.empty() : OptionalLong.of(next.dueAt);
        }
    }

    private void runTasks(int maxTasks) {
        Runnable task;
        for (int i = 0; i < maxTasks && (task = tasks.poll()) != null; i++) {
            runGuarded(task);
        }
    }

    private void runDueTimers() {
        long now = System.nanoTime();
        for (Timer next = pollDueTimer(now); next != null; next = pollDueTimer(now)) {
            runGuarded(next.task);
        }
    }

    private @Nullable Timer pollDueTimer(long now) {
        synchronized (timers) {
            Timer next = timers.peek();
            return next != null && next.dueAt - now <= 0 ? timers.remove() : null;
        }
    }

    private static void runGuarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.error("Failed to process a link because of a bug in this library. Please report this.", e);
        }
    }
}
