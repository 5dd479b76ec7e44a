package io.coordination.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Body;
import io.coordination.channel.Cause;
import io.coordination.channel.Destination;
import io.coordination.channel.Frame;
import io.coordination.channel.FrameCodec;
import io.coordination.channel.Pipe;
import io.coordination.channel.Transport;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the limits that {@code StoreTransport} places on packets from unauthenticated processes. A pipe is a connection
 * whose packets travel through the store.
 */
class StoreTransportLimitsTests {
    private static final String LOCAL_ADDRESS = "f".repeat(32);
    private static final String FULL_PACKET = Base64.getEncoder()
            .encodeToString(
                    FrameCodec.write(List.of(new Frame.Message(0, new Destination("tls"), Body.of(new byte[5_692])))));

    private final SystemTimeSource time = new SystemTimeSource();
    private final SystemScheduler scheduler = new SystemScheduler(time);
    private final List<RecordingListener> listeners = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();
    private final FakeMailbox mailbox = new FakeMailbox();

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final StoreTransport transport =
            new StoreTransport(mailbox, mailbox, (reason, remote) -> refusals.add(remote), time, scheduler, tasks::add);

    @BeforeEach
    void listen() {
        transport.listen(RecordingListener::new);
    }

    @AfterEach
    void close() {
        transport.close();
        scheduler.close();
    }

    @Test
    void numberOfUnacceptedPipesIsLimited() {
        IntStream.range(0, 100).forEach(pipe -> send(pipe, 0, "more", ""));
        assertThat(listeners).hasSize(StoreTransport.MAX_UNACCEPTED_PIPES);
        assertThat(refusals).hasSize(100 - StoreTransport.MAX_UNACCEPTED_PIPES);

        listeners.get(0).pipe.write(List.of(new Frame.Accepted()), () -> {});
        send(100, 0, "more", "");

        assertThat(listeners).hasSize(StoreTransport.MAX_UNACCEPTED_PIPES + 1);
    }

    @Test
    void largestIncompleteMessageIsEvicted() {
        int pipes = 16;
        int packetsPerPipe = StoreTransport.MAX_BUFFERED_BYTES / 5_900 / pipes;
        for (int pipe = 0; pipe < pipes; pipe++) {
            for (int number = 0; number < packetsPerPipe; number++) {
                send(pipe, number, "more", FULL_PACKET);
            }
        }
        send(3, packetsPerPipe, "more", FULL_PACKET);
        assertThat(listeners).allMatch(listener -> listener.cause == null);

        for (int number = 0; number < packetsPerPipe; number++) {
            send(pipes, number, "more", FULL_PACKET);
        }

        assertThat(listeners).filteredOn(listener -> listener.cause != null).containsExactly(listeners.get(3));
        assertThat(listeners.get(3).cause).isEqualTo(Cause.TOO_LARGE);
    }

    @Test
    void refusalsDoNotAccumulateWhileStoreIsSlow() {
        mailbox.duringFirstSend = () -> IntStream.range(1, 5_000).forEach(pipe -> send(pipe, 0, "last", "no base64"));

        send(0, 0, "last", "no base64");

        assertThat(listeners)
                .hasSize(StoreTransport.MAX_QUEUED_PACKETS + 1)
                .allMatch(listener -> listener.cause == Cause.MALFORMED);
    }

    @Test
    void messageWithTooManyFramesIsRejected() {
        byte[] acceptedFrames = new byte[5_000];
        Arrays.fill(acceptedFrames, (byte) 3);

        send(0, 0, "last", Base64.getEncoder().encodeToString(acceptedFrames));

        assertThat(listeners.get(0).cause).isEqualTo(Cause.MALFORMED);
    }

    @Test
    void packetsQueuedForBusyListenerCountTowardTheLimit() {
        for (int pipe = 0; pipe < 100; pipe++) {
            for (int number = 0; number < 100; number++) {
                enqueuePacket(pipe, number, "last", FULL_PACKET);
            }
            enqueuePacket(pipe, 100, "close", "");
        }
        runTasks();

        assertThat(listeners).hasSize(StoreTransport.MAX_UNACCEPTED_PIPES);
        assertThat(listeners.stream()
                        .mapToInt(listener -> listener.receivedFrameCount)
                        .sum())
                .isBetween(100, StoreTransport.MAX_BUFFERED_BYTES / 5_700);
        send(100, 0, "last", FULL_PACKET);
        assertThat(listeners.get(StoreTransport.MAX_UNACCEPTED_PIPES).receivedFrameCount)
                .as("after the listeners have caught up")
                .isOne();
    }

    private void send(int pipe, int number, String kind, String data) {
        enqueuePacket(pipe, number, kind, data);
        runTasks();
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private void enqueuePacket(int pipe, int number, String kind, String data) {
        String from = "%032x".formatted(pipe);
        mailbox.receiver.accept(String.join(" ", from, from + 1, Integer.toString(number), kind, data));
    }

    private final class RecordingListener implements Pipe.Listener {
        private Pipe pipe;
        private Cause cause;
        private int receivedFrameCount;

        @Override
        public void opened(Pipe opened) {
            pipe = opened;
            listeners.add(this);
        }

        @Override
        public void received(Frame frame) {
            receivedFrameCount++;
        }

        @Override
        public void malformed(Cause refusalCause, String reason) {
            cause = refusalCause;
            pipe.close();
        }

        @Override
        public void closed(String reason) {}
    }

    /** A mailbox that also serves as a direct transport that does nothing. */
    private static final class FakeMailbox implements Mailbox, Transport {
        private Consumer<String> receiver;
        private Runnable duringFirstSend = () -> {};

        @Override
        public String address() {
            return LOCAL_ADDRESS;
        }

        @Override
        public void open(Consumer<String> value) {
            receiver = value;
        }

        @Override
        public void send(List<Packet> packets) {
            Runnable action = duringFirstSend;
            duringFirstSend = () -> {};
            action.run();
        }

        @Override
        public void listen(Acceptor acceptor) {}

        @Override
        public void dial(URI address, Pipe.Listener listener) {}

        @Override
        public void close() {}
    }
}
