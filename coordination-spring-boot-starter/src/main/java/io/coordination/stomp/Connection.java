package io.coordination.stomp;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.GatheringByteChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tlschannel.NeedsReadException;
import tlschannel.NeedsWriteException;

/**
 * A connected socket, optionally with TLS. {@link #write} writes as much as the socket accepts on the calling thread.
 * The socket loop writes the remainder and does all reading.
 *
 * <p>Thread-safe and non-blocking. This class does not limit pending writes: callers wait for their previous write to
 * complete before they write more.
 */
final class Connection implements SocketLoop.SocketHandler {

    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** Receives incoming bytes on the loop thread. */
    interface Reader {

        /** Consumes incoming bytes. Bytes left in the buffer are discarded. */
        void read(ByteBuffer bytes);

        /**
         * Reports that the connection has failed and is closed. Called at most once, as the last callback, and not
         * after {@link Connection#close}.
         */
        void onFailure(IOException failure);
    }

    private record Write(List<ByteBuffer> parts, Consumer<@Nullable IOException> callback) {
        boolean hasRemaining() {
            for (ByteBuffer part : parts) {
                if (part.hasRemaining()) {
                    return true;
                }
            }
            return false;
        }
    }

    final String remoteName;
    final boolean isMutuallyAuthenticated;

    /** Completes when the link on this connection is accepted, or when the connection is closed. */
    final CompletableFuture<Void> acceptedOrClosed = new CompletableFuture<>();

    private final SocketLoop loop;
    private final SocketChannel socket;
    private final ReadableByteChannel in;
    private final GatheringByteChannel out;
    private final SelectionKey key;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final ReentrantLock writeLock = new ReentrantLock();

    // Guarded by writeLock
    private final Queue<Write> pendingWrites = new ArrayDeque<>();
    private long firstPendingSince;
    private boolean isTimeoutScheduled;

    // Accessed only on the loop thread
    private Reader reader;
    private boolean isReadQueued;

    /**
     * Creates a connection and starts reading. Must be called on the loop thread. The channel is either the socket
     * itself or a TLS channel on top of it.
     */
    <C extends ReadableByteChannel & GatheringByteChannel> Connection(
            SocketLoop loop,
            SocketChannel socket,
            C channel,
            String remoteName,
            boolean isMutuallyAuthenticated,
            Function<Connection, Reader> reader)
            throws IOException {
        this.loop = loop;
        this.socket = socket;
        this.in = channel;
        this.out = channel;
        this.remoteName = remoteName;
        this.isMutuallyAuthenticated = isMutuallyAuthenticated;
        this.key = loop.register(socket, SelectionKey.OP_READ, this);
        this.reader = reader.apply(this);
    }

    void setReader(Reader newReader) {
        reader = newReader;
    }

    boolean isClosed() {
        return closed.get();
    }

    /** Schedules a task that is cancelled when the connection closes. */
    void schedule(Duration delay, Runnable task) {
        loop.schedule(delay, this, task);
        if (closed.get()) {
            loop.cancel(this);
        }
    }

    /** Writes the head of an HTTP message. Must be called on the loop thread. */
    void write(String head) {
        write(List.of(ByteBuffer.wrap(head.getBytes(StandardCharsets.US_ASCII))), failure -> {
            if (failure != null) {
                fail(failure);
            }
        });
    }

    /**
     * Writes the given buffers after all earlier ones. The caller must not modify them until the write has completed.
     *
     * @param callback called once with null or the failure, possibly before this method returns. Not called if the
     *     connection is closed in the meantime
     */
    void write(List<ByteBuffer> parts, Consumer<@Nullable IOException> callback) {
        Write write = new Write(parts, callback);
        IOException failure = null;
        writeLock.lock();
        try {
            if (!pendingWrites.isEmpty() || !tryWrite(write)) {
                firstPendingSince = pendingWrites.isEmpty() ? System.nanoTime() : firstPendingSince;
                pendingWrites.add(write);
                scheduleWriteTimeout(Limits.SEND_TIMEOUT);
                return;
            }
        } catch (IOException e) {
            failure = e;
        } finally {
            writeLock.unlock();
        }
        callback.accept(failure);
    }

    /** Fails the connection if the remote end does not accept the oldest pending write in time. */
    private void scheduleWriteTimeout(Duration delay) {
        if (!isTimeoutScheduled) {
            isTimeoutScheduled = true;
            schedule(delay, this::checkWriteTimeout);
        }
    }

    private void checkWriteTimeout() {
        writeLock.lock();
        try {
            isTimeoutScheduled = false;
            Duration remaining = Limits.SEND_TIMEOUT.minusNanos(System.nanoTime() - firstPendingSince);
            if (pendingWrites.isEmpty() || closed.get()) {
                return;
            } else if (!remaining.isNegative()) {
                scheduleWriteTimeout(remaining);
                return;
            }
        } finally {
            writeLock.unlock();
        }
        fail(new SocketTimeoutException(
                "the remote end did not accept a message within " + Limits.SEND_TIMEOUT.toSeconds() + " s"));
    }

    /**
     * Returns whether the socket accepted the entire write. If not, the loop writes the remainder when the socket
     * becomes writable.
     */
    private boolean tryWrite(Write write) throws IOException {
        try {
            ByteBuffer[] parts = write.parts.toArray(new ByteBuffer[0]);
            // Write at least once, because TLS may still buffer encrypted bytes that the socket did not accept
            do {
                if (writeFrom(parts) == 0 && write.hasRemaining()) {
                    registerWriteInterest();
                    return false;
                }
            } while (write.hasRemaining());
            return true;
        } catch (NeedsWriteException full) {
            registerWriteInterest();
            return false;
        } catch (NeedsReadException handshake) {
            return false;
        }
    }

    private void registerWriteInterest() {
        try {
            key.interestOpsOr(SelectionKey.OP_WRITE);
            loop.wakeUp();
        } catch (CancelledKeyException closed) {
            // Another thread has closed the connection, so nothing more is written
        }
    }

    @Override
    public void onReady(SelectionKey ready) {
        try {
            if (ready.isWritable()) {
                ready.interestOpsAnd(~SelectionKey.OP_WRITE);
            }
        } catch (CancelledKeyException closed) {
            // Another thread has closed the connection since it was selected
            return;
        }
        read();
        writePending();
    }

    private void writePending() {
        List<Write> written = new ArrayList<>(0);
        IOException failure = null;
        writeLock.lock();
        try {
            while (!pendingWrites.isEmpty() && tryWrite(pendingWrites.element())) {
                written.add(pendingWrites.remove());
                firstPendingSince = System.nanoTime();
            }
        } catch (IOException e) {
            failure = e;
        } finally {
            writeLock.unlock();
        }
        written.forEach(write -> write.callback.accept(null));
        if (failure != null) {
            fail(failure);
        }
    }

    private void read() {
        if (closed.get()) {
            return;
        }
        ByteBuffer bytes = loop.readBuffer();
        try {
            int count = readInto(bytes);
            if (count < 0) {
                fail(new EOFException("the connection was closed unexpectedly"));
            } else if (count > 0) {
                reader.read(bytes.flip());
                if (in != socket && !isReadQueued) {
                    // TLS may buffer decrypted bytes that the selector is not aware of
                    isReadQueued = true;
                    loop.execute(this::readQueued);
                }
            }
        } catch (NeedsWriteException handshake) {
            registerWriteInterest();
        } catch (NeedsReadException noData) {
            // The selector reports when more data is available
        } catch (IOException e) {
            fail(e);
        }
    }

    private void readQueued() {
        isReadQueued = false;
        read();
    }

    private int readInto(ByteBuffer bytes) throws IOException {
        try {
            return in.read(bytes);
        } catch (RuntimeException e) {
            throw toSslException(e);
        }
    }

    private long writeFrom(ByteBuffer[] parts) throws IOException {
        try {
            return out.write(parts);
        } catch (RuntimeException e) {
            throw toSslException(e);
        }
    }

    /**
     * Wraps an unchecked exception from the TLS channel, or rethrows it if TLS is not in use. The TLS channel throws
     * unchecked exceptions for some input, such as an oversized record. This also affects writes, which read during the
     * handshake.
     */
    private SSLException toSslException(RuntimeException failure) {
        if (in == socket) {
            throw failure;
        }
        return new SSLException(failure);
    }

    /** Closes the connection and reports the failure to the reader. Must be called on the loop thread. */
    void fail(IOException failure) {
        if (!closed.get()) {
            close();
            reader.onFailure(failure);
        }
    }

    /** Shuts down the output. The remote end sees the end of the stream after it has read the remaining data. */
    void shutdownOutput() {
        try {
            socket.shutdownOutput();
        } catch (IOException e) {
            close();
        }
    }

    /** Closes the connection immediately, and discards pending writes and timers. Idempotent. */
    void close() {
        if (closed.compareAndSet(false, true)) {
            loop.cancel(this);
            acceptedOrClosed.complete(null);
            try {
                out.close();
                socket.close();
            } catch (IOException e) {
                LOG.debug("The socket was already closed.", e);
            }
            loop.wakeUp();
        }
    }
}
