package io.coordination.compatibility.api.program.since02;

import static io.coordination.compatibility.api.program.since02.Shop.TIMEOUT;
import static io.coordination.compatibility.api.program.since02.Shop.awaitWithTimeout;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Cause;
import io.coordination.channel.Channel;
import io.coordination.channel.Contact;
import io.coordination.channel.Destination;
import io.coordination.channel.Frame;
import io.coordination.channel.Greeting;
import io.coordination.channel.Lane;
import io.coordination.channel.LinkException;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.Member;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.channel.Pipe;
import io.coordination.channel.Secret;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import io.coordination.discovery.DirectTransport;
import io.coordination.discovery.Discovery;
import io.coordination.jdbc.JdbcRegistry;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.MailboxTable;
import io.coordination.jdbc.TableMailbox;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.spring.actuate.PeerStatus;
import io.coordination.stomp.DirectLinks;
import io.coordination.stomp.StompTransport;
import io.coordination.test.InMemoryNetwork;
import io.coordination.test.VirtualTime;
import io.coordination.test.network.Wire;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;

/** Tests instances that discover each other and link, without auto-configuration. */
class InstanceDiscoveryTests {

    private static final ProcessId FIRST_PROCESS = new ProcessId("one", 1);
    private static final ProcessId SECOND_PROCESS = new ProcessId("two", 1);
    private static final Destination NEWS = new Destination("news");

    private final VirtualTime time = new VirtualTime();
    private final InMemoryNetwork network = new InMemoryNetwork(time, time, Duration.ofMillis(1), 1_000_000_000);

    @Test
    void instancesLinkThroughDatabase() {
        EmbeddedDatabase database = new EmbeddedDatabaseBuilder()
                .setType(EmbeddedDatabaseType.H2)
                .generateUniqueName(true)
                .addScripts(LockTable.SCRIPT, MailboxTable.SCRIPT)
                .build();
        List<Discovery> instances =
                List.of(createDiscovery(FIRST_PROCESS, database), createDiscovery(SECOND_PROCESS, database));

        instances.forEach(instance -> {
            instance.channel().start();
            instance.register();
        });
        time.advance(Duration.ofSeconds(5));

        Discovery firstInstance = instances.get(0);
        Member remoteMember = firstInstance.channel().members().get(0);
        assertThat(remoteMember.linked()).isEqualTo(SECOND_PROCESS);
        assertThat(remoteMember)
                .isEqualTo(new Member(
                        remoteMember.node(),
                        remoteMember.process(),
                        remoteMember.state(),
                        remoteMember.address(),
                        remoteMember.roundTrip(),
                        remoteMember.clockDifference(),
                        remoteMember.sameGroup(),
                        remoteMember.problem(),
                        remoteMember.detour()));
        assertThat(remoteMember.address()).hasScheme(Contact.STORE);
        assertThat(firstInstance.problem()).isNull();
        assertThat(new PeerStatus("one", "shop", firstInstance).hasQuorum()).isTrue();
        List<CompletableFuture<?>> shutdowns = List.of(firstInstance.unregister(), firstInstance.leave());
        time.advance(Duration.ofSeconds(1));
        assertThat(shutdowns).allMatch(CompletableFuture::isDone);
        database.shutdown();
    }

    private Discovery createDiscovery(ProcessId self, DataSource database) {
        MailboxTable table = new MailboxTable(MailboxTable.DEFAULT_NAME);
        return new Discovery(
                self,
                "shop",
                new JdbcRegistry(database, new LockTable(LockTable.DEFAULT_NAME), "shop", TIMEOUT),
                new TableMailbox(database, new MailboxTable(table.name()), TIMEOUT),
                new DirectLinks(null, null),
                time,
                time,
                task -> time.at(time.now().nanos(), task));
    }

    @Test
    void channelLinksWithGivenContacts() {
        PeerChannel firstChannel = createChannel(FIRST_PROCESS);
        PeerChannel secondChannel = createChannel(SECOND_PROCESS);
        List<String> receivedMessages = new ArrayList<>();
        secondChannel.receive(NEWS, new Channel.BulkReceiver() {
            @Override
            public void received(
                    ProcessId from, List<Body> bodies, Consumer<? super MalformedMessageException> malformed) {
                bodies.forEach(body -> received(from, body));
            }

            @Override
            public void received(ProcessId from, Body body) {
                receivedMessages.add(new String(body.bytes(), UTF_8));
            }
        });
        SharedWakeUps senderWakeUps = SharedWakeUps.partial(FIRST_PROCESS);
        SharedWakeUps receiverWakeUps = SharedWakeUps.partial(SECOND_PROCESS);
        senderWakeUps.useLinks(firstChannel);
        receiverWakeUps.useLinks(secondChannel);
        receiverWakeUps.subscribe(resource -> receivedMessages.add(resource.name()));
        firstChannel.start();
        secondChannel.start();
        Contact contact = new Contact(
                SECOND_PROCESS, List.of(InMemoryNetwork.address("two")), Secret.of("a secret for tests only"));
        firstChannel.discovered(List.of(new Contact(contact.process(), contact.addresses(), contact.secret())));
        secondChannel.discovered(
                List.of(new Contact(FIRST_PROCESS, List.of(InMemoryNetwork.address("one")), contact.secret())));
        time.advance(Duration.ofSeconds(5));

        firstChannel.send("two", Lane.DATA, NEWS, Body.of("sold".getBytes(UTF_8)));
        senderWakeUps.free(Resource.named("seat"));
        time.advance(Duration.ofSeconds(1));

        assertThat(receivedMessages).containsExactlyInAnyOrder("sold", "seat");
        assertThat(((Channel) firstChannel).discovers()).isTrue();
        firstChannel.disconnect("it is moving.");
        time.advance(Duration.ofSeconds(5));
        assertThat(firstChannel.counts().opened()).isGreaterThan(1);
    }

    private PeerChannel createChannel(ProcessId self) {
        return new PeerChannelBuilder(self, network.transport(self.nodeId()), time, time)
                .discovering(() -> {})
                .build();
    }

    @Test
    void advertisedAddressIsReachableThroughProxy() {
        List<Frame> received = new CopyOnWriteArrayList<>();
        StompTransport stomp = new StompTransport(
                new StompTransport.Settings(0, InetAddress.getLoopbackAddress(), null), (cause, reason, remote) -> {});
        try (Wire wire = new Wire(0, stomp::port);
                DirectTransport direct = new DirectLinks(stomp, "127.0.0.1:" + wire.port())) {
            direct.listen(() -> new RecordingListener(received, List.of()));
            List<Frame> hello = List.of(new Frame.Hello(Greeting.of(Map.of("node", "one"))));

            direct.dial(direct.toDial(direct.addresses()).get(0), new RecordingListener(received, hello));

            awaitWithTimeout().until(() -> received.equals(hello));
            assertThat(direct.addresses().get(0))
                    .hasPort(DirectLinks.parse("shop:" + wire.port()).getPort());
            assertThatExceptionOfType(LinkException.class)
                    .as("a bundle without certificates")
                    .isThrownBy(() -> stomp.renew(SslBundle.of(SslStoreBundle.NONE)));
        }
    }

    private record RecordingListener(List<Frame> receivedFrames, List<Frame> initialFrames) implements Pipe.Listener {

        @Override
        public void opened(Pipe pipe) {
            if (!initialFrames.isEmpty()) {
                pipe.write(initialFrames, () -> {});
            }
        }

        @Override
        public void received(List<Frame> frames) {
            receivedFrames.addAll(frames);
        }

        @Override
        public void received(Frame frame) {
            receivedFrames.add(frame);
        }

        @Override
        public void malformed(Cause cause, String reason) {}

        @Override
        public void closed(String reason) {}
    }

    @Test
    void bytesAreWrittenAndReadWithoutCopying() throws MalformedMessageException {
        Body payload = Body.of(new byte[] {1, 2});
        WireWriter writer = new WireWriter(100, 10);
        writer.text("A-12", 10);
        writer.bytes(payload);

        var reader = new WireReader(writer.drain()) {
            boolean matches(String seat) {
                return skipText(seat);
            }
        };

        assertThat(reader.matches("A-12")).isTrue();
        assertThat(reader.body(2)).isEqualTo(payload);
        assertThat(reader.hasMore()).isFalse();
        assertThat(writer.length()).isZero();
    }
}
