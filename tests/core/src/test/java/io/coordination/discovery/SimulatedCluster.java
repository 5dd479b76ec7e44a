package io.coordination.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.PayloadCodec;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.channel.Member;
import io.coordination.channel.Pipe;
import io.coordination.channel.Transport;
import io.coordination.discovery.Registry.Entry;
import io.coordination.test.InMemoryNetwork;
import io.coordination.test.VirtualTime;
import io.coordination.time.Moment;
import io.coordination.time.Scheduler;
import io.coordination.time.Scheduler.Scheduled;
import io.coordination.time.TimeSource;
import java.lang.reflect.Type;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Instances of an application in virtual time, with the production discovery, links and messaging, and a store that may
 * be slow or unavailable.
 */
final class SimulatedCluster {
    final VirtualTime time = new VirtualTime();

    /** Bandwidth is unlimited, because signatures vary in length, which must not make a seeded run nondeterministic. */
    final InMemoryNetwork network = new InMemoryNetwork(time, time, Duration.ofMillis(1), Long.MAX_VALUE);

    final Map<String, Entry> registrations = new HashMap<>();
    final List<SimulatedInstance> running = new ArrayList<>();
    final SplittableRandom random;

    boolean isStoreUnavailable;
    boolean isFirewalled;
    boolean isPolled;
    int maxLatencyMillis = 2;
    long statementCount;

    /** The security settings for instances that are started later. */
    LinkSecurity security = LinkSecurity.DEFAULT;

    /** Modifies a packet in the store, or drops it by returning null. */
    UnaryOperator<String> packetFilter = text -> text;

    /** Handles direct connection attempts instead of the network, or null to use the network. */
    Consumer<Pipe.Listener> dialInterceptor;

    private final Map<String, SimulatedInstance> mailboxes = new HashMap<>();

    SimulatedCluster(long seed) {
        random = new SplittableRandom(seed);
    }

    SimulatedInstance start(String node) {
        return start(node, Duration.ZERO);
    }

    SimulatedInstance start(String node, Duration clockOffset) {
        SimulatedInstance instance = new SimulatedInstance(node, clockOffset);
        mailboxes.put(instance.address(), instance);
        running.add(instance);
        instance.begin();
        return instance;
    }

    void advance(long millis) {
        time.advance(Duration.ofMillis(millis));
    }

    /** Publishes from each instance, and asserts that all instances receive every message within a second. */
    void assertAllMessagesDelivered() {
        List<String> published =
                running.stream().map(SimulatedInstance::publish).toList();
        advance(1_000);
        for (SimulatedInstance instance : running) {
            assertThat(instance.received)
                    .as("%s with %s", instance.self, instance.members())
                    .containsAll(published)
                    .doesNotHaveDuplicates();
        }
    }

    private void recordStatement() {
        statementCount++;
        if (isStoreUnavailable) {
            throw new IllegalStateException("The store is unavailable.");
        }
    }

    final class SimulatedInstance implements Registry, Mailbox {
        final ProcessId self;
        final String host;
        final Discovery discovery;
        final List<String> received = new ArrayList<>();
        private final CrossInstanceSynchronizer synchronizer;
        private final Queue<String> packets = new ArrayDeque<>();
        private final List<Runnable> deferredTasks = new ArrayList<>();
        private Consumer<String> receiver;
        private boolean isFrozen;
        private int publishCount;

        SimulatedInstance(String node, Duration clockOffset) {
            self = new ProcessId(node, mailboxes.size() + 1);
            host = "host-" + self.incarnation();
            TimeSource clock = () -> new Moment(time.nanos(), time.now().micros() + clockOffset.toNanos() / 1_000);
            Scheduler scheduler = new Scheduler() {
                @Override
                public Scheduled at(long nanos, Runnable task) {
                    return time.at(nanos, () -> {
                        if (isFrozen) {
                            deferredTasks.add(task);
                        } else {
                            task.run();
                        }
                    });
                }

                @Override
                public void close() {}
            };
            discovery = new Discovery(
                    self,
                    "shop",
                    this,
                    this,
                    new SimulatedTransport(host),
                    security,
                    clock,
                    scheduler,
                    task -> scheduler.at(time.nanos() + 1_000 + random.nextLong(maxLatencyMillis * 1_000_000L), task));
            synchronizer = new SynchronizerBuilder(self, new TextCodec())
                    .channel(discovery.channel())
                    .timeSource(clock)
                    .scheduler(scheduler)
                    .workers(task -> scheduler.at(time.nanos(), task))
                    .farewell(Duration.ZERO)
                    .build();
            synchronizer.subscribe(Subscriber.of("talk", String.class, message -> received.add(message.payload())));
        }

        private void begin() {
            discovery.channel().start();
            discovery.register().thenRun(synchronizer::start);
        }

        String publish() {
            String text = "confidential " + self + " " + ++publishCount;
            synchronizer.tryPublish("talk", text);
            return text;
        }

        List<Member> members() {
            return discovery.channel().members();
        }

        void stop() {
            running.remove(this);
            synchronizer.close();
            discovery.unregister().thenRun(discovery::leave);
        }

        void kill() {
            running.remove(this);
            freeze();
        }

        void freeze() {
            isFrozen = true;
            network.unplug(host);
        }

        void unfreeze() {
            if (isFrozen) {
                isFrozen = false;
                network.plugIn(host);
                // The network has dropped frames, which with TCP means a broken connection
                network.breakPipes(host);
                deferredTasks.forEach(Runnable::run);
                deferredTasks.clear();
            }
        }

        @Override
        public void put(String id, ProcessId process, String details, Duration lifetime) {
            recordStatement();
            long now = time.now().micros();
            Entry previous = registrations.get(id);
            registrations.put(
                    id,
                    new Entry(
                            process,
                            details,
                            previous != null && previous.until() > now ? previous.since() : now,
                            now + lifetime.toNanos() / 1_000));
        }

        @Override
        public void remove(String id) {
            recordStatement();
            registrations.remove(id);
        }

        @Override
        public List<Entry> list() {
            recordStatement();
            return registrations.values().stream()
                    .filter(row -> row.until() > time.now().micros())
                    .toList();
        }

        @Override
        public String address() {
            return "%032x".formatted(self.incarnation());
        }

        @Override
        public void open(Consumer<String> packetReceiver) {
            receiver = packetReceiver;
        }

        @Override
        public void send(List<Packet> outgoingPackets) {
            recordStatement();
            for (Packet packet : outgoingPackets) {
                SimulatedInstance recipient = mailboxes.get(packet.to());
                String text = packetFilter.apply(packet.text());
                if (text != null && recipient != null) {
                    recipient.packets.add(text);
                }
                if (!isPolled && recipient != null && !recipient.isFrozen) {
                    time.at(time.nanos(), recipient::drainPackets);
                }
            }
        }

        @Override
        public boolean poll() {
            if (isPolled) {
                recordStatement();
                drainPackets();
            }
            return isPolled;
        }

        void receive(String packet) {
            receiver.accept(packet);
        }

        private void drainPackets() {
            while (!packets.isEmpty()) {
                receiver.accept(packets.remove());
            }
        }
    }

    /** A transport with two addresses, the first of which never responds. */
    private final class SimulatedTransport implements DirectTransport {
        private static final URI UNREACHABLE = InMemoryNetwork.address("silent");
        private final String host;
        private final Transport transport;

        SimulatedTransport(String host) {
            this.host = host;
            this.transport = network.transport(host);
        }

        @Override
        public List<URI> addresses() {
            return List.of(UNREACHABLE, InMemoryNetwork.address(host));
        }

        @Override
        public List<URI> toDial(List<URI> registered) {
            return registered;
        }

        @Override
        public void listen(Acceptor acceptor) {
            transport.listen(acceptor);
        }

        @Override
        public void dial(URI address, Pipe.Listener listener) {
            if (dialInterceptor != null) {
                dialInterceptor.accept(listener);
            } else if (!isFirewalled && !address.equals(UNREACHABLE)) {
                transport.dial(address, listener);
            }
        }

        @Override
        public void close() {
            transport.close();
        }
    }

    private static final class TextCodec implements PayloadCodec {
        @Override
        public byte[] write(Object payload) {
            return payload.toString().getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public Object read(byte[] bytes, Type type) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }
}
