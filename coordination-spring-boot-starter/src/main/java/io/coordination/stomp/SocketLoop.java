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
 * The thread of a transport. It waits for all sockets, and runs tasks and timers. Nothing that runs on it may block.
 *
 * <p>Threads: any.
 */
final class SocketLoop implements Executor, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SocketLoop.class);

    private static final int READ_BYTES = 256 * 1024;
    private static final int MOST_TASKS = 256;

    @FunctionalInterface
    interface Socket {

        /** The socket can be read or written. On the thread of the loop. */
        void ready(SelectionKey key);
    }

    private record Timed(long at, Object owner, Runnable task) {}

    private final Selector selector;
    private final Thread thread = new Thread(this::run, "coordination-link");
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile boolean closed;
    private volatile boolean ended;

    // Under its own monitor
    private final PriorityQueue<Timed> later = new PriorityQueue<>((one, other) -> Long.signum(one.at - other.at));

    // On the thread of the loop
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(READ_BYTES);

    SocketLoop() {
        try {
            this.selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException("No links are possible: this process can open no more files.", e);
        }
        thread.setDaemon(true);
        // Otherwise the thread would keep the class loader of the thread that opens the first link
        thread.setContextClassLoader(SocketLoop.class.getClassLoader());
    }

    /** Runs the task soon; after the end of the loop at once, on the calling thread. */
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

    /** Sets a timer. It is dropped if the loop ends before. It keeps the owner in memory until it runs or is cancelled. */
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

    /** On the thread of the loop. */
    SelectionKey register(SelectableChannel channel, int interest, Socket socket) throws ClosedChannelException {
        return channel.register(selector, interest, socket);
    }

    /** To be called after another thread has changed what a key waits for. */
    void wakeUp() {
        selector.wakeup();
    }

    /** An empty buffer for one read. On the thread of the loop. */
    ByteBuffer bytes() {
        return bytes.clear();
    }

    boolean isClosed() {
        return closed;
    }

    /** Runs the tasks that wait, and closes all sockets. */
    @Override
    public void close() {
        closed = true;
        execute(() -> {});
        if (Thread.currentThread() != thread) {
            try {
                // Only then is the port free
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
                // Only so many, so that sockets are read in between
                runTasks(MOST_TASKS);
                runLater();
            }
            for (SelectionKey key : selector.keys()) {
                key.channel().close();
            }
            selector.close();
        } catch (IOException e) {
            LOG.error("Links are no longer served. Please report it.", e);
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

    /** Returns only the time: a waiting loop must not keep a timer that is cancelled meanwhile. */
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
            LOG.error("A link was not served because of a fault in this library. Please report it.", e);
        }
    }
}
