package io.coordination.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.Frame.Accepted;
import io.coordination.channel.Frame.Acknowledged;
import io.coordination.channel.Frame.Hello;
import io.coordination.channel.Frame.Message;
import io.coordination.channel.Frame.Ping;
import io.coordination.channel.Frame.Pong;
import io.coordination.channel.Frame.Proof;
import io.coordination.channel.Frame.Refused;
import io.coordination.channel.Frame.Welcome;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sends arbitrary frames to a correctly behaving end of a link. No exception may be thrown, no link may come up without
 * the secret, and the outgoing queue must stay small. {@code -Dlink.conversations=N} sets the number of conversations.
 */
@Tag("system")
class LinkFuzzTests {

    private static final int CONVERSATIONS = Integer.getInteger("link.conversations", 10_000);
    private static final Secret SECRET = Secret.of("a secret for tests only");
    private static final List<String> SAMPLE_STRINGS = List.of(
            "", "1", "-1", "0", "a", "b", "tests", "group", "1,2", "99999999999999999999", "é\uD83D\uDE00", " ", ":");

    private final Moment start = new Moment(1_000_000, 1_700_000_000_000_000L);

    @Test
    void linkNeverComesUpWithoutTheSecret() {
        int refused = 0;
        for (int seed = 0; seed < CONVERSATIONS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            FrameGenerator generator = new FrameGenerator(random);
            boolean isDialer = random.nextBoolean();
            CountingListener listener = new CountingListener();
            Link link = new Link(isDialer ? "b" : "", createIdentity(isDialer ? "a" : "b"), listener, start);
            if (random.nextInt(10) > 0) {
                link.onOpened(false, start);
            }
            Moment now = start;
            for (int i = random.nextInt(12); i >= 0; i--) {
                now = new Moment(now.nanos() + random.nextInt(2_000_000_000), now.micros() + random.nextInt(2_000_000));
                link.onReceived(List.of(generator.frame()), now);
                link.tick(now);
                assertThat(link.isUp()).as("up, seed " + seed).isFalse();
                assertThat(link.nextFrames())
                        .as("outgoing frames, seed " + seed)
                        .hasSizeLessThan(4);
            }
            assertThat(listener.delivered).as("delivered, seed " + seed).isZero();
            refused += link.isClosed() ? 1 : 0;
        }
        assertThat(refused).as("conversations that were refused").isGreaterThan(CONVERSATIONS / 2);
    }

    @Test
    void randomFramesOnOpenLinkAreAcceptedOrRejected() {
        int refused = 0;
        int accepted = 0;
        for (int seed = 0; seed < CONVERSATIONS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            CountingListener listener = new CountingListener();
            Link acceptor = new Link("", createIdentity("b"), listener, start);
            Link dialer = new Link("b", createIdentity("a"), new CountingListener(), start);
            acceptor.onOpened(false, start);
            dialer.onOpened(false, start);
            dialer.nextFrames().forEach(frame -> acceptor.onReceived(List.of(frame), start));
            acceptor.nextFrames().forEach(frame -> dialer.onReceived(List.of(frame), start));
            dialer.nextFrames().forEach(frame -> acceptor.onReceived(List.of(frame), start));
            assertThat(acceptor.isUp()).isTrue();
            acceptor.nextFrames();
            FrameGenerator generator = new FrameGenerator(random);
            for (int i = random.nextInt(20); i >= 0; i--) {
                acceptor.onReceived(List.of(generator.frame()), start);
                assertThat(acceptor.nextFrames())
                        .as("outgoing frames, seed " + seed)
                        .hasSizeLessThan(4);
            }
            refused += acceptor.isClosed() ? 1 : 0;
            accepted += listener.delivered > 0 ? 1 : 0;
        }
        assertThat(refused).isPositive();
        assertThat(accepted).isPositive();
    }

    private static LinkIdentity createIdentity(String node) {
        int[] nonceCounter = {0};
        return new LinkIdentity(
                new ProcessId(node, 1),
                "tests",
                "group",
                SECRET,
                List.of(1),
                Duration.ofSeconds(1),
                () -> "nonce " + nonceCounter[0]++,
                null,
                null,
                List.of());
    }

    /** Generates frames that are at best partly valid. It knows everything except the secret. */
    private final class FrameGenerator {

        private final SplittableRandom random;

        FrameGenerator(SplittableRandom random) {
            this.random = random;
        }

        Frame frame() {
            return switch (random.nextInt(10)) {
                case 0, 1 -> new Hello(randomGreeting());
                case 2 -> new Welcome(randomGreeting(), randomProof());
                case 3 -> new Proof(randomProof());
                case 4 -> new Accepted();
                case 5 ->
                    new Message(random.nextInt(3), new Destination("talk"), Body.of(new byte[random.nextInt(100)]));
                case 6 -> new Acknowledged(random.nextLong());
                case 7 -> new Ping(random.nextLong());
                case 8 -> new Pong(random.nextLong(), random.nextLong());
                default -> new Refused(randomString());
            };
        }

        private Greeting randomGreeting() {
            Map<String, String> fields = new TreeMap<>(Map.of(
                    "cluster", "tests",
                    "node", random.nextBoolean() ? "a" : "b",
                    "incarnation", "1",
                    "group", "group",
                    "versions", "1",
                    "clock", Long.toString(start.micros()),
                    "nonce", randomString() + "x"));
            List<String> names = new ArrayList<>(fields.keySet());
            for (int i = random.nextInt(4); i > 0; i--) {
                String name = names.get(random.nextInt(names.size()));
                if (random.nextBoolean()) {
                    fields.remove(name);
                } else {
                    fields.put(name, randomString());
                }
            }
            return Greeting.of(fields);
        }

        private String randomProof() {
            Secret wrongSecret = Secret.of("some other secret of tests");
            return random.nextBoolean()
                    ? randomString()
                    : wrongSecret.proof(Role.DIALER, randomGreeting(), randomGreeting());
        }

        private String randomString() {
            return SAMPLE_STRINGS.get(random.nextInt(SAMPLE_STRINGS.size()));
        }
    }

    private static final class CountingListener implements Link.Listener {

        private int delivered;

        @Override
        public void admit(ProcessId process) {}

        @Override
        public void onUp() {}

        @Override
        public void onMessages(List<Message> messages) {
            delivered += messages.size();
        }

        @Override
        public void onEnded(@Nullable Cause cause, String reason, boolean wasSent) {}
    }
}
