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
 * A connected socket, perhaps with TLS. {@link #write} writes on the thread of its caller as much as the socket takes. The loop writes
 * the rest, and reads.
 *
 * <p>Threads: any. Blocking: never. Bounds: none here. Callers wait until their last write is done before they write more.
 */
final class Connection implements SocketLoop.Socket {

    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** Takes what arrives, on the thread of the loop. */
    interface Reader {

        /** Bytes that it leaves in the buffer are lost. */
        void read(ByteBuffer bytes);

        /** The connection is closed. Called last, and once; not after {@link Connection#close}. */
        void failed(IOException failure);
    }

    private record Write(List<ByteBuffer> parts, Consumer<@Nullable IOException> done) {
        boolean hasRemaining() {
            for (ByteBuffer part : parts) {
                if (part.hasRemaining()) {
                    return true;
                }
            }
            return false;
        }
    }

    final String remote;
    final boolean isMutuallyAuthenticated;

    /** Completes when the link on this connection is accepted, or when the connection is closed. */
    final CompletableFuture<Void> acceptedOrClosed = new CompletableFuture<>();

    private final SocketLoop loop;
    private final SocketChannel socket;
    private final ReadableByteChannel in;
    private final GatheringByteChannel out;
    private final SelectionKey key;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final ReentrantLock writing = new ReentrantLock();

    // Under the lock
    private final Queue<Write> waiting = new ArrayDeque<>();
    private long firstSince;
    private boolean isWatched;

    // On the thread of the loop
    private Reader reader;
    private boolean isReadQueued;

    /** Reads from now on. On the thread of the loop. The channel is the socket itself, or TLS over it. */
    <C extends ReadableByteChannel & GatheringByteChannel> Connection(
            SocketLoop loop,
            SocketChannel socket,
            C channel,
            String remote,
            boolean isMutuallyAuthenticated,
            Function<Connection, Reader> reader)
            throws IOException {
        this.loop = loop;
        this.socket = socket;
        this.in = channel;
        this.out = channel;
        this.remote = remote;
        this.isMutuallyAuthenticated = isMutuallyAuthenticated;
        this.key = loop.register(socket, SelectionKey.OP_READ, this);
        this.reader = reader.apply(this);
    }

    void readBy(Reader next) {
        reader = next;
    }

    boolean isClosed() {
        return closed.get();
    }

    /** Sets a timer that is cancelled when the connection closes. */
    void after(Duration delay, Runnable task) {
        loop.after(delay, this, task);
        if (closed.get()) {
            loop.cancel(this);
        }
    }

    /** Writes the head of an HTTP message. On the thread of the loop. */
    void write(String head) {
        write(List.of(ByteBuffer.wrap(head.getBytes(StandardCharsets.US_ASCII))), failure -> {
            if (failure != null) {
                fail(failure);
            }
        });
    }

    /**
     * Writes these buffers after all earlier ones. The caller leaves them alone until the write is done.
     *
     * @param done called once, perhaps before this returns, with null or with the failure; never if the connection is closed meanwhile
     */
    void write(List<ByteBuffer> parts, Consumer<@Nullable IOException> done) {
        Write write = new Write(parts, done);
        IOException failure = null;
        writing.lock();
        try {
            if (!waiting.isEmpty() || !isWritten(write)) {
                firstSince = waiting.isEmpty() ? System.nanoTime() : firstSince;
                waiting.add(write);
                watch(Limits.SEND);
                return;
            }
        } catch (IOException e) {
            failure = e;
        } finally {
            writing.unlock();
        }
        done.accept(failure);
    }

    /** Breaks the connection if the other end does not take the first message that waits in time. */
    private void watch(Duration time) {
        if (!isWatched) {
            isWatched = true;
            after(time, this::checkFirst);
        }
    }

    private void checkFirst() {
        writing.lock();
        try {
            isWatched = false;
            Duration left = Limits.SEND.minusNanos(System.nanoTime() - firstSince);
            if (waiting.isEmpty() || closed.get()) {
                return;
            } else if (!left.isNegative()) {
                watch(left);
                return;
            }
        } finally {
            writing.unlock();
        }
        fail(new SocketTimeoutException("it did not take a message within " + Limits.SEND.toSeconds() + " s"));
    }

    /** Whether the socket took all of it. If not, the loop writes the rest when the socket takes more. */
    private boolean isWritten(Write write) throws IOException {
        try {
            ByteBuffer[] parts = write.parts.toArray(new ByteBuffer[0]);
            // At least once: TLS may hold encrypted bytes of it that the socket did not take
            do {
                if (writeFrom(parts) == 0 && write.hasRemaining()) {
                    wantToWrite();
                    return false;
                }
            } while (write.hasRemaining());
            return true;
        } catch (NeedsWriteException full) {
            wantToWrite();
            return false;
        } catch (NeedsReadException handshake) {
            return false;
        }
    }

    private void wantToWrite() {
        try {
            key.interestOpsOr(SelectionKey.OP_WRITE);
            loop.wakeUp();
        } catch (CancelledKeyException closed) {
            // Another thread has closed it, and nothing is written any more
        }
    }

    @Override
    public void ready(SelectionKey ready) {
        try {
            if (ready.isWritable()) {
                ready.interestOpsAnd(~SelectionKey.OP_WRITE);
            }
        } catch (CancelledKeyException closed) {
            // Another thread has closed it since the selector found it
            return;
        }
        read();
        writeRest();
    }

    private void writeRest() {
        List<Write> written = new ArrayList<>(0);
        IOException failure = null;
        writing.lock();
        try {
            while (!waiting.isEmpty() && isWritten(waiting.element())) {
                written.add(waiting.remove());
                firstSince = System.nanoTime();
            }
        } catch (IOException e) {
            failure = e;
        } finally {
            writing.unlock();
        }
        written.forEach(write -> write.done.accept(null));
        if (failure != null) {
            fail(failure);
        }
    }

    private void read() {
        if (closed.get()) {
            return;
        }
        ByteBuffer bytes = loop.bytes();
        try {
            int count = readInto(bytes);
            if (count < 0) {
                fail(new EOFException("it was cut off"));
            } else if (count > 0) {
                reader.read(bytes.flip());
                if (in != socket && !isReadQueued) {
                    // TLS may hold decrypted bytes that the selector does not know of
                    isReadQueued = true;
                    loop.execute(this::readQueued);
                }
            }
        } catch (NeedsWriteException handshake) {
            wantToWrite();
        } catch (NeedsReadException nothing) {
            // The selector reports when there is more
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
            throw invalidTls(e);
        }
    }

    private long writeFrom(ByteBuffer[] parts) throws IOException {
        try {
            return out.write(parts);
        } catch (RuntimeException e) {
            throw invalidTls(e);
        }
    }

    /** TLS throws unchecked exceptions for some input, such as a record that is too long. During its handshake, a write reads too. */
    private SSLException invalidTls(RuntimeException failure) {
        if (in == socket) {
            throw failure;
        }
        return new SSLException(failure);
    }

    /** Closes the connection, and tells the reader why. On the thread of the loop. */
    void fail(IOException failure) {
        if (!closed.get()) {
            close();
            reader.failed(failure);
        }
    }

    /** Writes nothing more. The other end sees that after it has read the rest. */
    void endOutput() {
        try {
            socket.shutdownOutput();
        } catch (IOException e) {
            close();
        }
    }

    /** Closes at once, and drops the writes and timers that wait. Idempotent. */
    void close() {
        if (closed.compareAndSet(false, true)) {
            loop.cancel(this);
            acceptedOrClosed.complete(null);
            try {
                out.close();
                socket.close();
            } catch (IOException e) {
                LOG.debug("A socket was closed already.", e);
            }
            loop.wakeUp();
        }
    }
}
