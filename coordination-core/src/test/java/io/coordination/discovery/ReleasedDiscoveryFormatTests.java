package io.coordination.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Cause;
import io.coordination.channel.Contact;
import io.coordination.channel.Destination;
import io.coordination.channel.Encryption;
import io.coordination.channel.Frame;
import io.coordination.channel.Greeting;
import io.coordination.channel.Pipe;
import io.coordination.channel.Secret;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.tls.ProcessKey;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the registrations and packets that released instances write to the store. These formats must never
 * change.
 */
class ReleasedDiscoveryFormatTests {

    private static final String LOCAL_ADDRESS = "a".repeat(32);
    private static final String REMOTE_ADDRESS = "b".repeat(32);
    private static final URI ADDRESS = URI.create("ws://[::1]:4711");

    private static final String PUBLIC_KEY = "MCowBQYDK2VuAyEA3p7bfXt9wbTTW2HC7OQ1Nz+DQ8hbeGdNrfx+FG+IK08=";

    private static final Greeting GREETING = Greeting.of(Map.of("node", "Süd", "rank", "1000"));
    private static final List<Frame> FRAMES = List.of(
            new Frame.Hello(GREETING),
            new Frame.Welcome(GREETING, "cHJvb2Y="),
            new Frame.Proof("cHJvb2Y="),
            new Frame.Accepted(),
            new Frame.Message(300, new Destination("messages"), Body.of(new byte[] {0, -1})),
            new Frame.Acknowledged(7),
            new Frame.Ping(-5),
            new Frame.Pong(123, 1_783_000_000_000_000L),
            new Frame.Refused("not now: é"));
    private static final String FRAME_BYTES =
            "AAIEbm9kZQRTw7xkBHJhbmsEMTAwMAECBG5vZGUEU8O8ZARyYW5rBDEwMDAIY0hKdmIyWT0CCGNISnZiMlk9AwXYBAhtZXNzYWdlcwIA/wYOBwkI9gGAwJOaoeiqBgQLbm90IG5vdzogw6k=";

    private final List<String> sent = new ArrayList<>();
    private final List<Frame> received = new ArrayList<>();
    private final FakeMailbox mailbox = new FakeMailbox();
    private final SingleAddressTransport directTransport = new SingleAddressTransport();

    @Test
    void ownRegistrationHasReleasedFormat() throws Exception {
        Contacts contacts = new Contacts(new ProcessKey(), LOCAL_ADDRESS, directTransport, LinkSecurity.DEFAULT);

        assertThat(contacts.ownDetails)
                .matches(Pattern.quote("1 - " + LOCAL_ADDRESS + " " + ADDRESS) + "#tls=[\\w-]{43}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-", PUBLIC_KEY})
    void releasedRegistrationSelectsTls(String unusedKey) throws Exception {
        ProcessKey key = new ProcessKey();
        Contacts contacts = new Contacts(key, LOCAL_ADDRESS, directTransport, LinkSecurity.DEFAULT);
        // No fingerprint sorts before this one
        String fingerprint = "-".repeat(43);
        String details = "1 " + unusedKey + " " + REMOTE_ADDRESS + " " + ADDRESS + "#tls=" + fingerprint;

        Contact contact = contacts.resolve(List.of(new Registry.Entry(new ProcessId("box-b", 1), details, 0, 1)))
                .get(0);

        assertThat(contact.addresses()).containsExactly(ADDRESS, URI.create("store:" + REMOTE_ADDRESS));
        assertThat(contact.encryption()).isInstanceOf(Encryption.Tls.class);
        assertThat(contact.secret())
                .usingRecursiveComparison()
                .isEqualTo(Secret.of(fingerprint + " " + key.fingerprint() + " "));
    }

    @Test
    void packetsMatchReleasedFormat() {
        String pipe = LOCAL_ADDRESS + "1";
        SystemTimeSource time = new SystemTimeSource();
        RecordingListener pipeListener = new RecordingListener();
        try (SystemScheduler scheduler = new SystemScheduler(time);
                StoreTransport transport = new StoreTransport(
                        directTransport, mailbox, (reason, remote) -> {}, time, scheduler, Runnable::run)) {
            transport.listen(RecordingListener::new);
            transport.dial(URI.create("store:" + REMOTE_ADDRESS), pipeListener);

            pipeListener.pipe.write(FRAMES, () -> {});
            mailbox.receiver.accept(REMOTE_ADDRESS + " " + pipe + " 0 more " + FRAME_BYTES.substring(0, 8));
            mailbox.receiver.accept(REMOTE_ADDRESS + " " + pipe + " 1 last " + FRAME_BYTES.substring(8));
            pipeListener.pipe.close();
        }

        assertThat(sent)
                .as("the sent packets must be readable by released instances")
                .containsExactly(
                        LOCAL_ADDRESS + " " + pipe + " 0 last " + FRAME_BYTES,
                        LOCAL_ADDRESS + " " + pipe + " 1 close ");
        assertThat(received).isEqualTo(FRAMES);
    }

    private final class FakeMailbox implements Mailbox {

        private Consumer<String> receiver;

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
            packets.forEach(packet -> sent.add(packet.text()));
        }
    }

    private final class RecordingListener implements Pipe.Listener {

        private Pipe pipe;

        @Override
        public void opened(Pipe opened) {
            pipe = opened;
        }

        @Override
        public void received(Frame frame) {
            received.add(frame);
        }

        @Override
        public void malformed(Cause cause, String reason) {
            received.add(new Frame.Refused(reason));
        }

        @Override
        public void closed(String reason) {}
    }

    private static final class SingleAddressTransport implements DirectTransport {

        @Override
        public List<URI> addresses() {
            return List.of(ADDRESS);
        }

        @Override
        public List<URI> toDial(List<URI> registered) {
            return registered;
        }

        @Override
        public void listen(Acceptor acceptor) {}

        @Override
        public void dial(URI address, Pipe.Listener listener) {}

        @Override
        public void close() {}
    }
}
