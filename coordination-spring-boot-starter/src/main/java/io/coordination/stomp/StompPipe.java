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
 * A pipe as STOMP over a WebSocket. Bytes go through {@link WebSocketCodec}, {@link FrameReader} and {@link Conversation} to the listener, and back
 * through {@link MessagePacker}.
 *
 * <p>The listener is called on the thread of the loop. Its call of {@code closed} is a task of its own there, because the caller of
 * {@link #close} may hold locks.
 */
final class StompPipe implements Pipe, Connection.Reader, WebSocketCodec.Listener, Conversation.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(StompPipe.class);

    /** If two writes are closer than this, the loop asks for the next one. Frames that come until then go together. */
    private static final long BUSY_NANOS = 100_000;

    final Conversation conversation;

    /** Completes when the listener has been told of the end. */
    final CompletableFuture<Void> end = new CompletableFuture<>();

    private final Connection connection;
    private final boolean isClient;
    private final Pipe.Listener listener;
    private final SocketLoop loop;
    private final WebSocketCodec webSocket;
    private final FrameReader frames;
    private final MessagePacker packer;
    private final AtomicBoolean pongWaits = new AtomicBoolean();
    private final AtomicInteger waitingReplies = new AtomicInteger();
    private final AtomicBoolean closing = new AtomicBoolean();
    private final AtomicBoolean closeSent = new AtomicBoolean();
    private final AtomicBoolean ended = new AtomicBoolean();
    private volatile boolean text;
    private volatile long lastWrite;
    private volatile @Nullable String farewell;

    // On the thread of the loop
    private long bytesBeforeAcceptance;

    /** @param isClient whether this process has dialed */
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
        this.webSocket = new WebSocketCodec(!isClient, this);
        this.frames = new FrameReader(conversation, this);
        this.packer = new MessagePacker(conversation);
    }

    /** Reads from the connection from now on. On the thread of the loop. */
    void open(ByteBuffer first) {
        connection.readBy(this);
        guarded(() -> listener.opened(this));
        read(first);
    }

    @Override
    public String remote() {
        return connection.remote;
    }

    @Override
    public boolean isMutuallyAuthenticated() {
        return connection.isMutuallyAuthenticated;
    }

    @Override
    public void write(List<Frame> batch, Runnable written) {
        if (closing.get()) {
            return;
        }
        try {
            List<MessagePacker.Packed> messages = packer.pack(batch, text);
            if (!isClient) {
                noteAcceptance();
            }
            boolean isBusy = System.nanoTime() - lastWrite < BUSY_NANOS;
            send(messages, isBusy ? () -> loop.execute(written) : written);
            lastWrite = System.nanoTime();
        } catch (IllegalArgumentException e) {
            String reason = String.valueOf(e.getMessage());
            if (closing.compareAndSet(false, true)) {
                send(packer.pack(List.of(new Frame.Refused(reason)), text), () -> {});
                leave(reason, reason);
            }
        }
    }

    /** A dialer calls this only after its listener has checked the hub's frames, as any server can claim acceptance. */
    private void noteAcceptance() {
        if (!connection.acceptedOrClosed.isDone() && conversation.isAccepted() && !closing.get()) {
            connection.acceptedOrClosed.complete(null);
        }
    }

    private void send(List<MessagePacker.Packed> messages, Runnable sent) {
        List<ByteBuffer> parts = new ArrayList<>(2 * messages.size());
        for (MessagePacker.Packed message : messages) {
            int kind = message.text() ? WebSocketCodec.TEXT : WebSocketCodec.BINARY;
            parts.add(WebSocketCodec.head(kind, message.bytes(), isClient));
            parts.add(message.bytes());
        }
        if (parts.isEmpty()) {
            sent.run();
        } else if (!ended.get() && !closeSent.get()) {
            connection.write(parts, failure -> {
                if (failure == null) {
                    sent.run();
                } else {
                    broken("nothing can be sent any more: " + Texts.failure(failure));
                }
            });
        }
    }

    private void send(int kind, ByteBuffer payload, Consumer<@Nullable IOException> done) {
        connection.write(List.of(WebSocketCodec.head(kind, payload, isClient), payload), done);
    }

    @Override
    public void reply(StompFrame frame) throws BadInputException {
        if (waitingReplies.get() >= Limits.WAITING_REPLIES) {
            throw new BadInputException(
                    Cause.TOO_MANY,
                    "It asks for receipts and reads none: " + Limits.WAITING_REPLIES + " of them wait.");
        }
        reply(packer.pack(frame, text));
    }

    private void reply(MessagePacker.Packed message) {
        waitingReplies.incrementAndGet();
        send(List.of(message), waitingReplies::decrementAndGet);
    }

    @Override
    public void beat(Duration interval) {
        // Somewhat early, as the way there takes time
        connection.after(interval.multipliedBy(4).dividedBy(5), () -> {
            if (!ended.get()) {
                if (waitingReplies.get() == 0) {
                    reply(new MessagePacker.Packed(ByteBuffer.wrap(new byte[] {'\n'}), text));
                }
                beat(interval);
            }
        });
    }

    @Override
    public void read(ByteBuffer bytes) {
        int count = bytes.remaining();
        try {
            webSocket.read(bytes);
        } catch (WebSocketCodec.Violation e) {
            refuse(e.code, Cause.MALFORMED, "the other end breaks the rules of WebSockets: " + e.getMessage());
        }
        noteAcceptance();
        if (!connection.acceptedOrClosed.isDone()) {
            bytesBeforeAcceptance += count;
            if (bytesBeforeAcceptance > Limits.TOTAL_BYTES_BEFORE_ACCEPTANCE) {
                refuse(
                        WebSocketCodec.TOO_LARGE,
                        Cause.TOO_LARGE,
                        "the other end sent more than " + Limits.TOTAL_BYTES_BEFORE_ACCEPTANCE
                                + " bytes before the link was accepted");
            }
        }
    }

    /** Fails the WebSocket: sends a close frame, and cuts the connection without waiting for the answer. */
    private void refuse(int code, Cause cause, String reason) {
        boolean isFirstReason = closing.compareAndSet(false, true);
        sendClose(code, reason);
        if (isFirstReason) {
            guarded(() -> listener.malformed(cause, reason + "."));
        }
        broken(reason);
    }

    /** A client that sends text messages gets text messages. */
    @Override
    public void data(ByteBuffer bytes, boolean asText) {
        text |= asText;
        guarded(() -> {
            if (!closing.get()) {
                frames.read(bytes);
            }
        });
    }

    /** Not answered while an earlier answer waits to be read. */
    @Override
    public void ping(byte[] payload) {
        if (pongWaits.compareAndSet(false, true)) {
            send(WebSocketCodec.PONG, ByteBuffer.wrap(payload), failure -> pongWaits.set(false));
        }
    }

    @Override
    public void received(List<Frame> received) {
        listener.received(received);
    }

    @Override
    public void malformed(Cause cause, String reason) {
        listener.malformed(cause, reason);
    }

    private void guarded(Runnable call) {
        try {
            if (!ended.get()) {
                call.run();
            }
        } catch (RuntimeException e) {
            LOG.error("The link to {} is closed because of a fault in this library. Please report it.", remote(), e);
            broken("a fault here: " + Texts.reason(e.toString()));
        }
    }

    @Override
    public void close() {
        if (closing.compareAndSet(false, true)) {
            leave("closed here", "");
        }
    }

    /** Closes after what the loop is about to write. */
    void closeSoon() {
        loop.execute(this::close);
    }

    @Override
    public void disconnected() {
        if (closing.compareAndSet(false, true)) {
            leave("the other end took its leave", "");
        }
    }

    /**
     * Closes the WebSocket after everything that was sent, and cuts the connection if the other end does not answer.
     *
     * @param reason for the listener
     * @param said to the other end
     */
    private void leave(String reason, String said) {
        farewell = reason;
        sendClose(WebSocketCodec.NORMAL, said);
        connection.after(Limits.FAREWELL, () -> broken(reason));
    }

    private void sendClose(int code, String reason) {
        if (closeSent.compareAndSet(false, true)) {
            send(WebSocketCodec.CLOSE, WebSocketCodec.close(code, reason), failure -> {});
        }
    }

    @Override
    public void closed(String reason) {
        sendClose(WebSocketCodec.NORMAL, "");
        broken(reason);
    }

    @Override
    public void failed(IOException failure) {
        broken("the connection broke: " + Texts.failure(failure));
    }

    /** Cuts the connection. Idempotent. */
    void broken(String reason) {
        if (ended.compareAndSet(false, true)) {
            closing.set(true);
            connection.close();
            String own = farewell;
            loop.execute(() -> tellEnd(own == null ? reason : own));
        }
    }

    private void tellEnd(String reason) {
        try {
            listener.closed(reason);
        } catch (RuntimeException e) {
            LOG.error("The end of the link to {} was not taken note of. Please report it.", remote(), e);
        } finally {
            end.complete(null);
        }
    }
}
