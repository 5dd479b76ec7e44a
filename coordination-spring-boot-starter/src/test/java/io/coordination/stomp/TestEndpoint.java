package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Body;
import io.coordination.channel.Cause;
import io.coordination.channel.Destination;
import io.coordination.channel.Frame;
import io.coordination.channel.Greeting;
import io.coordination.channel.Pipe;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * One end of a {@link Pipe} (a connection between two instances) that records its callbacks and responds as the test
 * specifies. It does not know the shared secret.
 */
final class TestEndpoint implements Pipe.Listener {

    record Violation(Cause cause, String reason) {}

    static final Greeting HUB_GREETING = Greeting.of(Map.of("node", "hub", "versions", "1"));

    private static final int TIMEOUT_SECONDS = 20;

    final BlockingQueue<Frame> received = new LinkedBlockingQueue<>();
    final BlockingQueue<Violation> violations = new LinkedBlockingQueue<>();
    final CompletableFuture<Pipe> pipe = new CompletableFuture<>();
    final CompletableFuture<String> closeReason = new CompletableFuture<>();
    final AtomicInteger callbackCount = new AtomicInteger();
    final AtomicInteger callbacksAfterClose = new AtomicInteger();

    private final Function<Frame, List<Frame>> responder;
    private final Queue<Frame> pending = new ArrayDeque<>();
    private boolean writing;
    private boolean closeWhenFlushed;

    TestEndpoint(Function<Frame, List<Frame>> responder) {
        this.responder = responder;
    }

    /** Creates an endpoint that only records frames and never responds. */
    static TestEndpoint silent() {
        return new TestEndpoint(frame -> List.of());
    }

    /**
     * Creates an endpoint that acts as the server: it accepts any authentication proof, acknowledges data, and returns
     * messages sent to "echo" unchanged.
     */
    static TestEndpoint acceptingAll() {
        return new TestEndpoint(frame -> {
            if (frame instanceof Frame.Hello) {
                return List.of(new Frame.Welcome(HUB_GREETING, ""));
            } else if (frame instanceof Frame.Proof) {
                return List.of(new Frame.Accepted());
            } else if (frame instanceof Frame.Ping ping) {
                return List.of(new Frame.Pong(ping.stamp(), 7));
            } else if (frame instanceof Frame.Message message) {
                List<Frame> responses = new ArrayList<>();
                if (message.number() > 0) {
                    responses.add(new Frame.Acknowledged(message.number()));
                }
                if (message.destination().name().equals("echo")) {
                    responses.add(message);
                }
                return responses;
            }
            return List.of();
        });
    }

    /** Creates an endpoint that acts as the client of a server that accepts any authentication proof. */
    static TestEndpoint dialing() {
        return new TestEndpoint(frame -> frame instanceof Frame.Welcome ? List.of(new Frame.Proof("")) : List.of());
    }

    static Frame.Message message(long number, String destination, String body) {
        return new Frame.Message(number, new Destination(destination), Body.of(body.getBytes(StandardCharsets.UTF_8)));
    }

    void send(Frame... frames) {
        synchronized (pending) {
            pending.addAll(List.of(frames));
        }
        write();
    }

    /** Performs one write at a time, as the {@link Pipe} contract requires. */
    private void write() {
        List<Frame> batch;
        synchronized (pending) {
            if (writing || pending.isEmpty()) {
                return;
            }
            writing = true;
            batch = List.copyOf(pending);
            pending.clear();
        }
        pipe.join().write(batch, () -> {
            synchronized (pending) {
                writing = false;
            }
            write();
            closeIfFlushed();
        });
    }

    private void closeIfFlushed() {
        boolean flushed;
        synchronized (pending) {
            flushed = closeWhenFlushed && !writing && pending.isEmpty();
        }
        if (flushed) {
            pipe.join().close();
        }
    }

    @Override
    public void opened(Pipe openedPipe) {
        countCallback();
        pipe.complete(openedPipe);
    }

    @Override
    public void received(Frame frame) {
        countCallback();
        received.add(frame);
        responder.apply(frame).forEach(this::send);
    }

    @Override
    public void malformed(Cause cause, String reason) {
        countCallback();
        violations.add(new Violation(cause, reason));
        if (cause != Cause.DESTINATION) {
            // Do both atomically; otherwise the completion of an earlier write could close the pipe before this frame
            // is sent
            synchronized (pending) {
                closeWhenFlushed = true;
                pending.add(new Frame.Refused(reason));
            }
            write();
        }
    }

    @Override
    public void closed(String reason) {
        countCallback();
        closeReason.complete(reason);
    }

    private void countCallback() {
        callbackCount.incrementAndGet();
        if (closeReason.isDone()) {
            callbacksAfterClose.incrementAndGet();
        }
    }

    Frame next() {
        try {
            Frame frame = received.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            assertThat(frame).as("the next frame").isNotNull();
            return frame;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    Violation nextViolation() {
        try {
            Violation nextViolation = violations.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            assertThat(nextViolation).as("a protocol violation").isNotNull();
            return nextViolation;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    String closeReason() {
        return closeReason.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    Pipe pipe() {
        return pipe.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }
}
