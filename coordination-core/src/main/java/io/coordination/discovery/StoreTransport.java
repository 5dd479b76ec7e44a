package io.coordination.discovery;

import io.coordination.channel.Cause;
import io.coordination.channel.Contact;
import io.coordination.channel.Frame;
import io.coordination.channel.FrameCodec;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.Pipe;
import io.coordination.channel.Transport;
import io.coordination.runtime.EffectQueue;
import io.coordination.runtime.LogText;
import io.coordination.runtime.Stepper;
import io.coordination.time.Alarm;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extends a transport with pipes (bidirectional connections that carry frames) that are routed through the store. A
 * pipe numbers its packets and breaks if one is lost, so links can treat it like a socket. A polled mailbox is read
 * only while such a pipe exists.
 *
 * <p>Packets are not authenticated here, so all memory that they can make this process retain is bounded. Listeners run
 * on a worker, because a handshake must not block the timer or the thread that also receives wake-ups.
 */
final class StoreTransport implements Transport {
    private static final Logger log = LoggerFactory.getLogger("io.coordination.discovery");

    /** Chosen so that a Base64-encoded packet, including its header, fits into a PostgreSQL notification. */
    private static final int PACKET_BYTES = 5_700;

    /**
     * A write is split into groups of frames. The receiver buffers the packets of a group until the group is complete.
     */
    private static final int GROUP_BYTES = 20 << 10;

    /**
     * The limit for the packets of all pipes that no listener has consumed yet. Each of 128 instances may have an
     * incomplete group.
     */
    static final int MAX_BUFFERED_BYTES = 4 << 20;

    /** The maximum number of pipes that other processes have opened and that no link has accepted yet. */
    static final int MAX_UNACCEPTED_PIPES = 32;

    /**
     * While more packets than this are waiting for the store, no incoming pipe is opened, because its rejection would
     * have to wait too.
     */
    static final int MAX_QUEUED_PACKETS = 1_024;

    /** The overhead counted for each packet in addition to its bytes. */
    private static final int PACKET_OVERHEAD = 128;

    private static final int MAX_PIPES = 4 * Roster.MAX_INSTANCES;
    private static final long POLL_INTERVAL_NANOS = Duration.ofMillis(50).toNanos();
    private static final String MORE = "more";
    private static final String LAST = "last";
    private static final String CLOSE = "close";

    /**
     * Matches sender, pipe name, number, kind and data. The name of a pipe starts with the address of the process that
     * dialed.
     */
    private static final Pattern PACKET =
            Pattern.compile("([0-9a-f]{32}) ([0-9a-f]{33,52}) ([0-9]{1,18}) (more|last|close) (.*)");

    private final Transport directTransport;
    private final Mailbox mailbox;
    private final BiConsumer<String, String> refusalListener;
    private final Executor workers;
    private final Stepper stepper;

    // Guarded by the stepper
    private final Map<String, StorePipe> pipes = new LinkedHashMap<>();
    private final List<Mailbox.Packet> outgoing = new ArrayList<>();
    private final List<Runnable> sendCallbacks = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private boolean isSending;
    private boolean isDispatching;
    private boolean isClosed;
    private long pollAt;
    private long dialCount;
    private int bufferedBytes;
    private int unacceptedCount;

    /** A listener call, and the action that afterwards releases its share of the limits. */
    private record Event(Runnable dispatch, Runnable cleanup) {}

    /**
     * Creates the transport.
     *
     * @param refusalListener receives the reason and the sender when a pipe is rejected
     */
    StoreTransport(
            Transport directTransport,
            Mailbox mailbox,
            BiConsumer<String, String> refusalListener,
            TimeSource time,
            Scheduler scheduler,
            Executor workers) {
        this.directTransport = directTransport;
        this.mailbox = mailbox;
        this.refusalListener = refusalListener;
        this.workers = workers;
        this.stepper = new Stepper(time, scheduler, this::startPendingWork);
    }

    @Override
    public void listen(Acceptor acceptor) {
        // If the store fails, the port stays closed and this call can be repeated
        mailbox.open(text -> received(text, acceptor));
        directTransport.listen(acceptor);
    }

    @Override
    public void dial(URI address, Pipe.Listener listener) {
        if (Contact.STORE.equals(address.getScheme())) {
            stepper.act(now -> open(mailbox.address() + ++dialCount, address.getSchemeSpecificPart(), listener));
        } else {
            directTransport.dial(address, listener);
        }
    }

    private void open(String name, String remoteAddress, Pipe.Listener listener) {
        StorePipe pipe = new StorePipe(name, remoteAddress, listener);
        pipes.put(name, pipe);
        events.add(new Event(() -> listener.opened(pipe), () -> {}));
    }

    @Override
    public void suspend() {
        directTransport.suspend();
    }

    @Override
    public void resume() {
        directTransport.resume();
    }

    /** Leaves the pipes open, because each link closes its own after sending its shutdown notice. */
    @Override
    public void close() {
        stepper.act(now -> isClosed = true);
        stepper.close();
        directTransport.close();
    }

    /** Returns a future that completes when the current writes, and the writes queued behind them, have been sent. */
    CompletableFuture<@Nullable Void> whenFlushed() {
        return sent().thenCompose(first -> sent());
    }

    private CompletableFuture<@Nullable Void> sent() {
        CompletableFuture<@Nullable Void> sent = new CompletableFuture<>();
        stepper.act(now -> sendCallbacks.add(() -> sent.complete(null)));
        return sent;
    }

    private void received(String text, Acceptor acceptor) {
        Matcher packet = PACKET.matcher(text);
        if (text.length() > Mailbox.Packet.MAXIMUM_LENGTH || !packet.matches()) {
            log.debug("Dropped a message from the store that is not a valid packet");
            return;
        }
        String from = packet.group(1);
        String name = packet.group(2);
        long number = Long.parseLong(packet.group(3));
        boolean isFirst = number == 0 && name.startsWith(from) && !from.equals(mailbox.address());
        boolean isRefused = stepper.take(now -> {
            if (isFirst && !pipes.containsKey(name) && !isClosed) {
                if (isFull()) {
                    return true;
                }
                unacceptedCount++;
                open(name, from, acceptor.accept());
            }
            StorePipe pipe = pipes.get(name);
            if (pipe != null) {
                pipe.received(number, packet.group(4), packet.group(5));
            }
            return false;
        });
        if (isRefused) {
            refusalListener.accept(
                    "too many links through the store are being opened. The other instance will retry.",
                    Contact.STORE + ":" + from);
        }
    }

    private boolean isFull() {
        return unacceptedCount >= MAX_UNACCEPTED_PIPES
                || pipes.size() >= MAX_PIPES
                || outgoing.size() >= MAX_QUEUED_PACKETS;
    }

    private long startPendingWork(long now) {
        if (!isSending && !(outgoing.isEmpty() && sendCallbacks.isEmpty())) {
            isSending = true;
            List<Mailbox.Packet> packets = List.copyOf(outgoing);
            List<Runnable> callbacks = List.copyOf(sendCallbacks);
            outgoing.clear();
            sendCallbacks.clear();
            stepper.afterwards(() -> workers.execute(() -> send(packets, callbacks)));
        }
        if (!isDispatching && !events.isEmpty()) {
            isDispatching = true;
            List<Event> due = List.copyOf(events);
            events.clear();
            stepper.afterwards(() -> workers.execute(() -> dispatch(due)));
        }
        if (pipes.isEmpty() || isClosed) {
            return Alarm.NEVER;
        }
        if (pollAt <= now) {
            pollAt = Alarm.NEVER;
            stepper.afterwards(() -> workers.execute(this::poll));
        }
        return pollAt;
    }

    private void send(List<Mailbox.Packet> packets, List<Runnable> callbacks) {
        try {
            if (!packets.isEmpty()) {
                mailbox.send(packets);
            }
        } catch (RuntimeException failure) {
            onStoreFailure(failure);
        } finally {
            // Run the callbacks first, so that the next writes of all pipes are batched together
            callbacks.forEach(Runnable::run);
            stepper.act(now -> isSending = false);
        }
    }

    private void dispatch(List<Event> due) {
        // The queue logs a failing call and continues
        EffectQueue calls = new EffectQueue();
        due.forEach(event -> calls.add(event.dispatch()));
        calls.run();
        stepper.act(now -> {
            due.forEach(event -> event.cleanup().run());
            isDispatching = false;
        });
    }

    private void poll() {
        try {
            if (!mailbox.poll()) {
                return;
            }
        } catch (RuntimeException failure) {
            onStoreFailure(failure);
        }
        stepper.act(now -> pollAt = now + POLL_INTERVAL_NANOS);
    }

    private void onStoreFailure(RuntimeException failure) {
        stepper.act(now -> List.copyOf(pipes.values())
                .forEach(pipe -> pipe.end("the store cannot deliver messages: " + LogText.describe(failure))));
    }

    private final class StorePipe implements Pipe {
        private final String name;
        private final String remoteAddress;
        private final Listener listener;
        private List<byte[]> group = new ArrayList<>();
        private int groupBytes;
        private boolean isAwaitingAcceptance;
        private boolean isRefused;
        private long sent;
        private long received;

        StorePipe(String name, String remoteAddress, Listener listener) {
            this.name = name;
            this.remoteAddress = remoteAddress;
            this.listener = listener;
            this.isAwaitingAcceptance = !name.startsWith(mailbox.address());
        }

        @Override
        public void write(List<Frame> frames, Runnable written) {
            List<byte[]> groups = new ArrayList<>();
            for (int first = 0, end; first < frames.size(); first = end) {
                end = FrameCodec.findEndOfGroup(frames, first, GROUP_BYTES);
                groups.add(FrameCodec.write(frames.subList(first, end)));
            }
            stepper.act(now -> {
                if (pipes.get(name) == this) {
                    if (isAwaitingAcceptance && frames.stream().anyMatch(Frame.Accepted.class::isInstance)) {
                        freeSlot();
                    }
                    groups.forEach(this::addPackets);
                    sendCallbacks.add(written);
                }
            });
        }

        private void freeSlot() {
            unacceptedCount -= isAwaitingAcceptance ? 1 : 0;
            isAwaitingAcceptance = false;
        }

        private void addPackets(byte[] bytes) {
            for (int from = 0; from < bytes.length; from += PACKET_BYTES) {
                int to = Math.min(bytes.length, from + PACKET_BYTES);
                add(
                        to < bytes.length ? MORE : LAST,
                        Base64.getEncoder().encodeToString(Arrays.copyOfRange(bytes, from, to)));
            }
        }

        private void add(String kind, String data) {
            outgoing.add(new Mailbox.Packet(
                    remoteAddress, String.join(" ", mailbox.address(), name, Long.toString(sent++), kind, data)));
        }

        void received(long number, String kind, String data) {
            if (kind.equals(CLOSE)) {
                drop("the other end closed it.");
            } else if (number != received++) {
                end("the store has lost a packet.");
            } else if (!isRefused) {
                try {
                    buffer(Base64.getDecoder().decode(data));
                } catch (IllegalArgumentException invalidBase64) {
                    refuse(Cause.MALFORMED, "a packet is not valid Base64.");
                }
                if (kind.equals(LAST) && !isRefused) {
                    List<byte[]> parts = group;
                    int bytes = groupBytes;
                    group = new ArrayList<>();
                    groupBytes = 0;
                    events.add(new Event(() -> deliver(parts), () -> bufferedBytes -= bytes));
                }
            }
        }

        private void buffer(byte[] part) {
            group.add(part);
            groupBytes += part.length + PACKET_OVERHEAD;
            bufferedBytes += part.length + PACKET_OVERHEAD;
            if (groupBytes > FrameCodec.MAX_GROUP_BYTES) {
                refuse(Cause.TOO_LARGE, "it sent more than " + FrameCodec.MAX_GROUP_BYTES + " bytes at once.");
            }
            while (bufferedBytes > MAX_BUFFERED_BYTES) {
                Collections.max(pipes.values(), Comparator.comparingInt(pipe -> pipe.groupBytes))
                        .refuse(
                                Cause.TOO_LARGE,
                                "more than " + MAX_BUFFERED_BYTES + " bytes from the store are waiting to be read.");
            }
        }

        private void deliver(List<byte[]> parts) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            parts.forEach(bytes::writeBytes);
            try {
                listener.received(FrameCodec.read(bytes.toByteArray(), 0, bytes.size()));
            } catch (MalformedMessageException malformed) {
                listener.malformed(Cause.MALFORMED, String.valueOf(malformed.getMessage()));
            }
        }

        /** Stops reading. The link reports the reason and closes the pipe. */
        private void refuse(Cause cause, String reason) {
            isRefused = true;
            dropGroup();
            events.add(new Event(() -> listener.malformed(cause, reason), () -> {}));
        }

        private void dropGroup() {
            bufferedBytes -= groupBytes;
            group = new ArrayList<>();
            groupBytes = 0;
        }

        @Override
        public void close() {
            stepper.act(now -> end("closed by this instance."));
        }

        void end(String reason) {
            if (pipes.get(name) == this) {
                add(CLOSE, "");
                drop(reason);
            }
        }

        private void drop(String reason) {
            pipes.remove(name);
            dropGroup();
            events.add(new Event(() -> listener.closed(reason), this::freeSlot));
        }

        @Override
        public boolean isMutuallyAuthenticated() {
            return false;
        }

        @Override
        public String remote() {
            return Contact.STORE + ":" + remoteAddress;
        }
    }
}
