package io.coordination.stomp;

import io.coordination.channel.Cause;
import io.coordination.channel.Frame;
import io.coordination.channel.Pipe;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link Pipe} (a two-way stream of frames between two instances) that uses STOMP over a WebSocket. Incoming bytes
 * pass through {@link WebSocketCodec}, {@link FrameReader} and {@link Conversation} to the listener. Outgoing frames
 * pass through {@link MessagePacker}.
 *
 * <p>The listener is called on the event loop thread. It is notified of the close in a separate task, because the
 * caller of {@link #close} may hold locks.
 */
final class StompPipe implements Pipe, Connection.Reader, WebSocketCodec.Listener, Conversation.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(StompPipe.class);

    /**
     * If two writes are closer together than this, the next write is requested from the loop thread, so that frames
     * arriving in the meantime are batched.
     */
    private static final long BATCHING_THRESHOLD_NANOS = 100_000;

    final Conversation conversation;

    /** Completes when the listener has been notified of the close. */
    final CompletableFuture<Void> closeFuture = new CompletableFuture<>();

    private final Connection connection;
    private final boolean isClient;
    private final Pipe.Listener listener;
    private final SocketLoop loop;
    private final WebSocketCodec webSocketCodec;
    private final FrameReader frameReader;
    private final MessagePacker packer;
    private final AtomicBoolean pongPending = new AtomicBoolean();
    private final AtomicInteger pendingReplies = new AtomicInteger();
    private final AtomicBoolean closing = new AtomicBoolean();
    private final AtomicBoolean closeSent = new AtomicBoolean();
    private final AtomicBoolean aborted = new AtomicBoolean();
    private volatile boolean usesTextMessages;
    private volatile long lastWriteAt;
    private volatile @Nullable String closeReason;

    // Confined to the loop thread
    private long bytesBeforeAcceptance;

    /**
     * Creates a pipe for an upgraded connection.
     *
     * @param isClient whether this instance initiated the connection
     */
    StompPipe(
            Connection connection,
            boolean isClient,
            Conversation conversation,
            Pipe.Listener listener,
            SocketLoop loop) {
        this.connection = connection;
        this.isClient = isClient;
        this.conversation = conversation;
        this.listener = listener;
        this.loop = loop;
        this.webSocketCodec = new WebSocketCodec(!isClient, this);
        this.frameReader = new FrameReader(conversation, this);
        this.packer = new MessagePacker(conversation);
    }

    /** Starts reading from the connection. Must be called on the loop thread. */
    void open(ByteBuffer initialBytes) {
        connection.setReader(this);
        runGuarded(() -> listener.opened(this));
        read(initialBytes);
    }

    @Override
    public String remote() {
        return connection.remoteName;
    }

    @Override
    public boolean isMutuallyAuthenticated() {
        return connection.isMutuallyAuthenticated;
    }

    @Override
    public void write(List<Frame> batch, Runnable onWritten) {
        if (closing.get()) {
            return;
        }
        try {
            List<MessagePacker.PackedMessage> messages = packer.pack(batch, usesTextMessages);
            if (!isClient) {
                recordAcceptance();
            }
            send(messages, isBusy() ? () -> loop.execute(onWritten) : onWritten);
            lastWriteAt = System.nanoTime();
        } catch (IllegalArgumentException e) {
            String reason = String.valueOf(e.getMessage());
            if (closing.compareAndSet(false, true)) {
                send(packer.pack(List.of(new Frame.Refused(reason)), usesTextMessages), () -> {});
                closeGracefully(reason, reason);
            }
        }
    }

    @Override
    public void whenReady(Runnable task) {
        if (isBusy()) {
            loop.execute(task);
        } else {
            task.run();
        }
    }

    private boolean isBusy() {
        return System.nanoTime() - lastWriteAt < BATCHING_THRESHOLD_NANOS;
    }

    /**
     * Records that the link has been accepted. The client side calls this only after its listener has verified the
     * server's frames, because any server can claim acceptance.
     */
    private void recordAcceptance() {
        if (!connection.acceptedOrClosed.isDone() && conversation.isAccepted() && !closing.get()) {
            connection.acceptedOrClosed.complete(null);
        }
    }

    private void send(List<MessagePacker.PackedMessage> messages, Runnable onSent) {
        List<ByteBuffer> buffers = new ArrayList<>(2 * messages.size());
        for (MessagePacker.PackedMessage message : messages) {
            int opcode = message.isText() ? WebSocketCodec.TEXT : WebSocketCodec.BINARY;
            buffers.add(WebSocketCodec.encodeHead(opcode, message.bytes(), isClient));
            buffers.add(message.bytes());
        }
        if (buffers.isEmpty()) {
            onSent.run();
        } else if (!aborted.get() && !closeSent.get()) {
            connection.write(buffers, failure -> {
                if (failure == null) {
                    onSent.run();
                } else {
                    abort("sending failed: " + TextSanitizer.describeFailure(failure));
                }
            });
        }
    }

    private void send(int opcode, ByteBuffer payload, Consumer<@Nullable IOException> onComplete) {
        connection.write(List.of(WebSocketCodec.encodeHead(opcode, payload, isClient), payload), onComplete);
    }

    @Override
    public void reply(StompFrame frame) throws BadInputException {
        if (pendingReplies.get() >= Limits.MAX_PENDING_REPLIES) {
            throw new BadInputException(
                    Cause.TOO_MANY,
                    "The client requests receipts but does not read them: " + Limits.MAX_PENDING_REPLIES
                            + " are pending.");
        }
        reply(packer.pack(frame, usesTextMessages));
    }

    private void reply(MessagePacker.PackedMessage message) {
        pendingReplies.incrementAndGet();
        send(List.of(message), pendingReplies::decrementAndGet);
    }

    @Override
    public void startHeartbeats(Duration interval) {
        // Send slightly early to allow for network latency
        connection.schedule(interval.multipliedBy(4).dividedBy(5), () -> {
            if (!aborted.get()) {
                if (pendingReplies.get() == 0) {
                    reply(new MessagePacker.PackedMessage(ByteBuffer.wrap(new byte[] {'\n'}), usesTextMessages));
                }
                startHeartbeats(interval);
            }
        });
    }

    @Override
    public void read(ByteBuffer bytes) {
        int count = bytes.remaining();
        try {
            webSocketCodec.read(bytes);
        } catch (WebSocketCodec.ProtocolViolationException e) {
            failConnection(e.code, Cause.MALFORMED, "the other end violated the WebSocket protocol: " + e.getMessage());
        }
        recordAcceptance();
        if (!connection.acceptedOrClosed.isDone()) {
            bytesBeforeAcceptance += count;
            if (bytesBeforeAcceptance > Limits.MAX_TOTAL_BYTES_BEFORE_ACCEPTANCE) {
                failConnection(
                        WebSocketCodec.TOO_LARGE,
                        Cause.TOO_LARGE,
                        "the other end sent more than " + Limits.MAX_TOTAL_BYTES_BEFORE_ACCEPTANCE
                                + " bytes before the link was accepted");
            }
        }
    }

    /** Fails the WebSocket: sends a close frame and drops the connection without waiting for a response. */
    private void failConnection(int code, Cause cause, String reason) {
        boolean isFirstReason = closing.compareAndSet(false, true);
        sendClose(code, reason);
        if (isFirstReason) {
            runGuarded(() -> listener.malformed(cause, reason + "."));
        }
        abort(reason);
    }

    /** A client that sends text messages also receives text messages. */
    @Override
    public void onData(ByteBuffer bytes, boolean asText) {
        usesTextMessages |= asText;
        runGuarded(() -> {
            if (!closing.get()) {
                frameReader.read(bytes);
            }
        });
    }

    /** Ignores the ping while an earlier pong is still pending. */
    @Override
    public void onPing(byte[] payload) {
        if (pongPending.compareAndSet(false, true)) {
            send(WebSocketCodec.PONG, ByteBuffer.wrap(payload), failure -> pongPending.set(false));
        }
    }

    @Override
    public void onReceived(List<Frame> received) {
        listener.received(received);
    }

    @Override
    public void onMalformed(Cause cause, String reason) {
        listener.malformed(cause, reason);
    }

    private void runGuarded(Runnable callback) {
        try {
            if (!aborted.get()) {
                callback.run();
            }
        } catch (RuntimeException e) {
            LOG.error("The link to {} was closed because of a bug in this library. Please report this.", remote(), e);
            abort("internal error: " + TextSanitizer.sanitizeReason(e.toString()));
        }
    }

    @Override
    public void close() {
        if (closing.compareAndSet(false, true)) {
            closeGracefully("closed locally", "");
        }
    }

    /** Closes the pipe after the loop's pending writes. */
    void closeAsync() {
        loop.execute(this::close);
    }

    @Override
    public void onDisconnected() {
        if (closing.compareAndSet(false, true)) {
            closeGracefully("the other end disconnected", "");
        }
    }

    /**
     * Closes the WebSocket after all pending writes, and drops the connection if the remote end does not respond.
     *
     * @param reason the reason reported to the listener
     * @param remoteReason the reason sent to the remote end
     */
    private void closeGracefully(String reason, String remoteReason) {
        closeReason = reason;
        sendClose(WebSocketCodec.NORMAL_CLOSURE, remoteReason);
        connection.schedule(Limits.CLOSE_TIMEOUT, () -> abort(reason));
    }

    private void sendClose(int code, String reason) {
        if (closeSent.compareAndSet(false, true)) {
            send(WebSocketCodec.CLOSE, WebSocketCodec.closePayload(code, reason), failure -> {});
        }
    }

    @Override
    public void onClosed(String reason) {
        sendClose(WebSocketCodec.NORMAL_CLOSURE, "");
        abort(reason);
    }

    @Override
    public void onFailure(IOException failure) {
        abort("the connection broke: " + TextSanitizer.describeFailure(failure));
    }

    /** Drops the connection. Idempotent. */
    void abort(String reason) {
        if (aborted.compareAndSet(false, true)) {
            closing.set(true);
            connection.close();
            String localReason = closeReason;
            loop.execute(() -> notifyClosed(localReason == null ? reason : localReason));
        }
    }

    private void notifyClosed(String reason) {
        try {
            listener.closed(reason);
        } catch (RuntimeException e) {
            LOG.error("Failed to process the closing of the link to {}. Please report this.", remote(), e);
        } finally {
            closeFuture.complete(null);
        }
    }
}
