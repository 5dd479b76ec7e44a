package io.coordination.stomp;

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
import java.util.concurrent.Executor;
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

    private static final int READ_BYTES = 256 * 1024;
    private static final int MOST_TASKS = 256;

    @FunctionalInterface
    interface Socket {

        /** Called on the loop thread when the socket is readable or writable. */
        void ready(SelectionKey key);
    }

    private record Timed(long at, Object owner, Runnable task) {}

    private final Selector selector;
    private final Thread thread = new Thread(this::run, "coordination-link");
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile boolean closed;
    private volatile boolean ended;

    // Guarded by its own monitor
    private final PriorityQueue<Timed> later = new PriorityQueue<>((one, other) -> Long.signum(one.at - other.at));

    // Confined to the loop thread
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(READ_BYTES);

    SocketLoop() {
        try {
            this.selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot open links: this process cannot open any more files.", e);
        }
        thread.setDaemon(true);
        // Otherwise the thread would retain the class loader of the thread that opens the first link
        thread.setContextClassLoader(SocketLoop.class.getClassLoader());
    }

    /** Schedules the task. If the loop has already terminated, runs it immediately on the calling thread. */
    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (ended) {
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
    void after(Duration delay, Object owner, Runnable task) {
        Timed timed = new Timed(System.nanoTime() + delay.toNanos(), owner, task);
        synchronized (later) {
            later.add(timed);
        }
        if (Thread.currentThread() != thread) {
            selector.wakeup();
        }
    }

    /** Cancels all timers of this owner. */
    void cancel(Object owner) {
        synchronized (later) {
            later.removeIf(timed -> timed.owner.equals(owner));
        }
    }

    /** Must be called on the loop thread. */
    SelectionKey register(SelectableChannel channel, int interest, Socket socket) throws ClosedChannelException {
        return channel.register(selector, interest, socket);
    }

    /** Call this after another thread has changed the interest set of a key. */
    void wakeUp() {
        selector.wakeup();
    }

    /** Returns an empty buffer for one read. Must be called on the loop thread. */
    ByteBuffer bytes() {
        return bytes.clear();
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
                thread.join(Limits.FAREWELL.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void run() {
        try {
            while (!closed || !tasks.isEmpty()) {
                waitForSockets();
                // Limit the batch, so that sockets are read in between
                runTasks(MOST_TASKS);
                runLater();
            }
            for (SelectionKey key : selector.keys()) {
                key.channel().close();
            }
            selector.close();
        } catch (IOException e) {
            LOG.error("The link thread has stopped, so links no longer work. Please report this.", e);
        } finally {
            ended = true;
            runTasks(Integer.MAX_VALUE);
        }
    }

    private void waitForSockets() throws IOException {
        Consumer<SelectionKey> serve = key -> guarded(() -> ((Socket) key.attachment()).ready(key));
        OptionalLong next = nextTimer();
        if (!tasks.isEmpty()) {
            selector.selectNow(serve);
        } else if (next.isEmpty()) {
            selector.select(serve);
        } else {
            selector.select(serve, Math.max(0, next.getAsLong() - System.nanoTime()) / 1_000_000 + 1);
        }
    }

    /** Returns only the due time, so that a waiting loop does not retain a timer that is canceled in the meantime. */
    private OptionalLong nextTimer() {
        synchronized (later) {
            Timed next = later.peek();
            return next == null ? OptionalLong.empty() : OptionalLong.of(next.at);
        }
    }

    private void runTasks(int most) {
        Runnable task;
        for (int i = 0; i < most && (task = tasks.poll()) != null; i++) {
            guarded(task);
        }
    }

    private void runLater() {
        long now = System.nanoTime();
        for (Timed next = takeDue(now); next != null; next = takeDue(now)) {
            guarded(next.task);
        }
    }

    private @Nullable Timed takeDue(long now) {
        synchronized (later) {
            Timed next = later.peek();
            return next != null && next.at - now <= 0 ? later.remove() : null;
        }
    }

    private static void guarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.error("Failed to process a link because of a bug in this library. Please report this.", e);
        }
    }
}
