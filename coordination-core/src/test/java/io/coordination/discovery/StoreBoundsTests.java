package io.coordination.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Body;
import io.coordination.channel.Cause;
import io.coordination.channel.Destination;
import io.coordination.channel.Frame;
import io.coordination.channel.FrameBytes;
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

/** Tests the limits on packets from unauthenticated processes. */
class StoreBoundsTests {
    private static final String HERE = "f".repeat(32);
    private static final String FULL = Base64.getEncoder()
            .encodeToString(
                    FrameBytes.write(List.of(new Frame.Message(0, new Destination("tls"), Body.of(new byte[5_692])))));

    private final SystemTimeSource time = new SystemTimeSource();
    private final SystemScheduler scheduler = new SystemScheduler(time);
    private final List<End> ends = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();
    private final Store store = new Store();

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final StoreTransport transport =
            new StoreTransport(store, store, (reason, remote) -> refusals.add(remote), time, scheduler, tasks::add);

    @BeforeEach
    void listen() {
        transport.listen(End::new);
    }

    @AfterEach
    void close() {
        transport.close();
        scheduler.close();
    }

    @Test
    void onlyAFewPipesWaitForAcceptance() {
        IntStream.range(0, 100).forEach(pipe -> send(pipe, 0, "more", ""));
        assertThat(ends).hasSize(StoreTransport.MAXIMUM_UNACCEPTED);
        assertThat(refusals).hasSize(100 - StoreTransport.MAXIMUM_UNACCEPTED);

        ends.get(0).pipe.write(List.of(new Frame.Accepted()), () -> {});
        send(100, 0, "more", "");

        assertThat(ends).hasSize(StoreTransport.MAXIMUM_UNACCEPTED + 1);
    }

    @Test
    void theLargestIncompleteMessageGivesWayAndItsBytesAreFreed() {
        int pipes = 16;
        int packetsOfEach = StoreTransport.MAXIMUM_KEPT_BYTES / 5_900 / pipes;
        for (int pipe = 0; pipe < pipes; pipe++) {
            for (int number = 0; number < packetsOfEach; number++) {
                send(pipe, number, "more", FULL);
            }
        }
        send(3, packetsOfEach, "more", FULL);
        assertThat(ends).allMatch(end -> end.cause == null);

        for (int number = 0; number < packetsOfEach; number++) {
            send(pipes, number, "more", FULL);
        }

        assertThat(ends).filteredOn(end -> end.cause != null).containsExactly(ends.get(3));
        assertThat(ends.get(3).cause).isEqualTo(Cause.TOO_LARGE);
    }

    @Test
    void refusalsDoNotPileUpWhileTheStoreIsSlow() {
        store.duringFirstSend = () -> IntStream.range(1, 5_000).forEach(pipe -> send(pipe, 0, "last", "no base64"));

        send(0, 0, "last", "no base64");

        assertThat(ends)
                .hasSize(StoreTransport.MAXIMUM_WAITING_PACKETS + 1)
                .allMatch(end -> end.cause == Cause.MALFORMED);
    }

    @Test
    void aMessageOfTooManyFramesIsRefused() {
        byte[] acceptances = new byte[5_000];
        Arrays.fill(acceptances, (byte) 3);

        send(0, 0, "last", Base64.getEncoder().encodeToString(acceptances));

        assertThat(ends.get(0).cause).isEqualTo(Cause.MALFORMED);
    }

    @Test
    void packetsThatWaitForABusyListenerCountToo() {
        for (int pipe = 0; pipe < 100; pipe++) {
            for (int number = 0; number < 100; number++) {
                arrive(pipe, number, "last", FULL);
            }
            arrive(pipe, 100, "close", "");
        }
        work();

        assertThat(ends).hasSize(StoreTransport.MAXIMUM_UNACCEPTED);
        assertThat(ends.stream().mapToInt(end -> end.groups).sum())
                .isBetween(100, StoreTransport.MAXIMUM_KEPT_BYTES / 5_700);
        send(100, 0, "last", FULL);
        assertThat(ends.get(StoreTransport.MAXIMUM_UNACCEPTED).groups)
                .as("after the listeners have caught up")
                .isOne();
    }

    private void send(int pipe, int number, String kind, String data) {
        arrive(pipe, number, kind, data);
        work();
    }

    private void work() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private void arrive(int pipe, int number, String kind, String data) {
        String from = "%032x".formatted(pipe);
        store.receiver.accept(String.join(" ", from, from + 1, Integer.toString(number), kind, data));
    }

    private final class End implements Pipe.Listener {
        private Pipe pipe;
        private Cause cause;
        private int groups;

        @Override
        public void opened(Pipe opened) {
            pipe = opened;
            ends.add(this);
        }

        @Override
        public void received(Frame frame) {
            groups++;
        }

        @Override
        public void malformed(Cause refused, String reason) {
            cause = refused;
            pipe.close();
        }

        @Override
        public void closed(String reason) {}
    }

    /** A mailbox without direct links. */
    private static final class Store implements Mailbox, Transport {
        private Consumer<String> receiver;
        private Runnable duringFirstSend = () -> {};

        @Override
        public String address() {
            return HERE;
        }

        @Override
        public void open(Consumer<String> value) {
            receiver = value;
        }

        @Override
        public void send(List<Packet> packets) {
            Runnable meanwhile = duringFirstSend;
            duringFirstSend = () -> {};
            meanwhile.run();
        }

        @Override
        public void listen(Acceptor acceptor) {}

        @Override
        public void dial(URI address, Pipe.Listener listener) {}

        @Override
        public void close() {}
    }
}
