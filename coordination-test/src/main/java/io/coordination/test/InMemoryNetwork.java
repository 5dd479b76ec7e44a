package io.coordination.test;

import io.coordination.channel.Frame;
import io.coordination.channel.Pipe;
import io.coordination.channel.Transport;
import io.coordination.runtime.internal.Mutex;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A network within one JVM. Instances connect to each other at the addresses that it assigns, and each connection (a
 * {@link Pipe}) delivers frames in order, with a delay and a bandwidth limit in each direction. With
 * {@link VirtualTime}, the test controls all timing. With the system clock and scheduler, it serves as a loopback
 * network for several instances in one JVM. Thread-safe.
 */
public final class InMemoryNetwork {

    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final int FRAME_OVERHEAD_BYTES = 128;

    /** The number of bytes that a sender can write without waiting, like a socket's send buffer. */
    private static final int SEND_BUFFER_BYTES = 1 << 20;

    private final TimeSource time;
    private final Scheduler scheduler;
    private final long delay;
    private final long bytesPerSecond;
    private final Mutex lock = new Mutex();
    private final Map<URI, Endpoint> endpoints = new HashMap<>();
    private final Set<InMemoryPipe> pipes = new HashSet<>();
    private final Set<String> unpluggedNodes = new HashSet<>();

    /**
     * Creates an empty network.
     *
     * @param time the clocks
     * @param scheduler a scheduler on the scale of {@code time}
     * @param delay the delay of every frame
     * @param bytesPerSecond the bandwidth of each direction of a connection
     */
    public InMemoryNetwork(TimeSource time, Scheduler scheduler, Duration delay, long bytesPerSecond) {
        this.time = time;
        this.scheduler = scheduler;
        this.delay = delay.toNanos();
        this.bytesPerSecond = bytesPerSecond;
    }

    /** {@return the address at which the given instance accepts connections} */
    public static URI address(String node) {
        return URI.create("memory://" + node);
    }

    /** {@return a transport for a process of the given instance} */
    public Transport transport(String node) {
        return new InMemoryTransport(node);
    }

    /** Breaks all connections of an instance. */
    public void breakPipes(String node) {
        findPipes(pipe -> pipe.involves(node)).forEach(pipe -> pipe.end("the connection was reset."));
    }

    /** Silently drops all data from and to the instance with the given node id. */
    public void unplug(String node) {
        lock.run(() -> unpluggedNodes.add(node));
    }

    /** Reconnects the instance with the given node id. Data sent in the meantime is lost. */
    public void plugIn(String node) {
        lock.run(() -> unpluggedNodes.remove(node));
    }

    private List<InMemoryPipe> findPipes(Predicate<InMemoryPipe> filter) {
        return lock.call(() -> pipes.stream().filter(filter).toList());
    }

    private record Endpoint(String node, Transport.Acceptor acceptor) {}

    private final class InMemoryTransport implements Transport {

        private final String node;

        InMemoryTransport(String node) {
            this.node = node;
        }

        @Override
        public void listen(Acceptor acceptor) {
            lock.run(() -> endpoints.put(address(node), new Endpoint(node, acceptor)));
        }

        @Override
        public void dial(URI address, Pipe.Listener listener) {
            long arrival = time.now().nanos() + delay;
            scheduler.at(
                    arrival,
                    () -> lock.run(() -> {
                        Endpoint remote = endpoints.get(address);
                        if (remote == null || unpluggedNodes.contains(node) || unpluggedNodes.contains(remote.node)) {
                            scheduler.at(arrival, () -> listener.closed("nothing is listening at " + address + "."));
                            return;
                        }
                        InMemoryPipe dialer = new InMemoryPipe(node, remote.node, listener);
                        InMemoryPipe acceptor = new InMemoryPipe(remote.node, node, remote.acceptor.accept());
                        dialer.remoteEnd = acceptor;
                        acceptor.remoteEnd = dialer;
                        pipes.add(dialer);
                        pipes.add(acceptor);
                        scheduler.at(arrival, () -> acceptor.listener.opened(acceptor));
                        scheduler.at(arrival + delay, () -> dialer.listener.opened(dialer));
                    }));
        }

        @Override
        public void close() {
            lock.run(() -> endpoints.remove(address(node)));
            // Close after the write in progress, which a link's closing frame may be waiting for
            findPipes(pipe -> pipe.localNode.equals(node))
                    .forEach(pipe -> lock.run(
                            () -> scheduler.at(Math.max(time.now().nanos(), pipe.transmissionEndsAt), pipe::close)));
        }
    }

    private final class InMemoryPipe implements Pipe {

        private final String localNode;
        private final String remote;
        private final Listener listener;
        private InMemoryPipe remoteEnd = this;
        private long transmissionEndsAt;
        private boolean ended;

        InMemoryPipe(String localNode, String remote, Listener listener) {
            this.localNode = localNode;
            this.remote = remote;
            this.listener = listener;
        }

        boolean involves(String node) {
            return localNode.equals(node) || remote.equals(node);
        }

        @Override
        public void write(List<Frame> frames, Runnable written) {
            lock.run(() -> {
                long now = time.now().nanos();
                for (Frame frame : frames) {
                    transmissionEndsAt = Math.max(transmissionEndsAt, now) + transmissionNanos(size(frame));
                    scheduler.at(transmissionEndsAt + delay, () -> remoteEnd.deliver(frame));
                }
                scheduler.at(Math.max(now, transmissionEndsAt - transmissionNanos(SEND_BUFFER_BYTES)), written);
            });
        }

        @Override
        public void close() {
            end("the connection was closed.");
        }

        @Override
        public boolean isMutuallyAuthenticated() {
            return false;
        }

        @Override
        public String remote() {
            return remote;
        }

        private void deliver(Frame frame) {
            if (!ended && !unpluggedNodes.contains(localNode) && !unpluggedNodes.contains(remote)) {
                listener.received(frame);
            }
        }

        private void end(String reason) {
            lock.run(() -> {
                if (ended) {
                    return;
                }
                ended = true;
                pipes.remove(this);
                long now = time.now().nanos();
                scheduler.at(now, () -> listener.closed(reason));
                if (!unpluggedNodes.contains(localNode) && !unpluggedNodes.contains(remote)) {
                    scheduler.at(
                            Math.max(now, transmissionEndsAt) + delay,
                            () -> remoteEnd.end("the other end closed the connection."));
                }
            });
        }

        private long transmissionNanos(long bytes) {
            return bytes * NANOS_PER_SECOND / bytesPerSecond;
        }

        private static int size(Frame frame) {
            return FRAME_OVERHEAD_BYTES
                    + (frame instanceof Frame.Message message ? message.body().length() : 0);
        }
    }
}
