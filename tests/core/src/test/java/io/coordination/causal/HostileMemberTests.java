package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.coordination.ProcessId;
import io.coordination.causal.Instances.Instance;
import io.coordination.causal.SyncMessage.CutPart;
import io.coordination.causal.SyncMessage.CutRequest;
import io.coordination.causal.SyncMessage.Digest;
import io.coordination.causal.SyncMessage.Forgotten;
import io.coordination.causal.SyncMessage.Phase;
import io.coordination.causal.SyncMessage.Presence;
import io.coordination.causal.SyncMessage.Progress;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.causal.SyncMessage.Range;
import io.coordination.causal.SyncMessage.ResendRequest;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/**
 * Verifies that instances neither fail nor exceed their bounds when another instance sends arbitrary well-formed
 * messages. The handled messages are not checked, because instances that know the secret are trusted.
 * {@code -Dmember.talks=N} sets the number of runs.
 */
@Tag("system")
class HostileMemberTests {

    private static final int RUNS = Integer.getInteger("member.talks", 200);
    private static final int MESSAGE_COUNT = 300;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Test
    void randomMessagesCauseNoFailureOrUnboundedGrowth() throws MalformedMessageException {
        // Failures of effects and observers are logged rather than thrown
        ListAppender<ILoggingEvent> failures = new ListAppender<>();
        failures.start();
        Logger runtimeLogger = (Logger) LoggerFactory.getLogger("io.coordination.runtime");
        runtimeLogger.addAppender(failures);
        try {
            for (int seed = 0; seed < RUNS; seed++) {
                runSeed(seed);
                assertThat(failures.list).as("failures, seed " + seed).isEmpty();
            }
        } finally {
            runtimeLogger.detachAppender(failures);
        }
    }

    private static void runSeed(int seed) throws MalformedMessageException {
        Instances cluster = new Instances();
        cluster.settings = MessageSettings.defaults()
                .withWindow(MessageSettings.SMALLEST_WINDOW)
                .withPatience(TIMEOUT);
        Instance first = cluster.start("one");
        Instance second = cluster.start("two", Subscriber.of("honest", String.class, message -> {}));
        Instance hostile = cluster.start("liar");
        RandomMessages messages =
                new RandomMessages(new SplittableRandom(seed), List.of(first.self, second.self, hostile.self));
        for (int i = 0; i < MESSAGE_COUNT; i++) {
            Instance victim = i % 2 == 0 ? first : second;
            victim.endpoint.inject(hostile.self, SyncWriter.write(hostile.self, messages.next(victim.self)));
            cluster.advance(Duration.ofMillis(5));
            assertWithinBounds(victim, seed);
        }
        for (Instance victim : List.of(first, second)) {
            long before = cluster.links.messageCount;
            cluster.advance(TIMEOUT);
            assertThat(cluster.links.messageCount - before)
                    .as("messages, seed " + seed)
                    .isLessThan(2_000);
            assertWithinBounds(victim, seed);
        }
    }

    private static void assertWithinBounds(Instance victim, int seed) {
        MessagesStatus status = victim.synchronizer.status();
        assertThat(status.members().size()).as("members, seed " + seed).isLessThan(SyncMessage.MAX_PROCESSES);
        assertThat(status.heldBackMessages())
                .as("held back, seed " + seed)
                .isLessThanOrEqualTo(SyncMessage.MAX_PROCESSES * MessageSettings.SMALLEST_WINDOW);
    }

    private static final class RandomMessages {

        private final SplittableRandom random;
        private final List<ProcessId> knownProcesses;
        private final Map<MessageId, Published> published = new HashMap<>();

        RandomMessages(SplittableRandom random, List<ProcessId> knownProcesses) {
            this.random = random;
            this.knownProcesses = knownProcesses;
        }

        SyncMessage next(ProcessId to) {
            return switch (random.nextInt(8)) {
                case 0, 1 ->
                    new Published(
                            new MessageId(hostileOrUnknownProcess(), positiveNumber()),
                            ids(),
                            "honest".substring(random.nextInt(3)),
                            text(),
                            Guarantee.HANDLED);
                case 2, 3 -> new Digest(to.incarnation(), nonNegativeNumber(), phase(), progress());
                case 4 -> new ResendRequest(process(), List.of(range()));
                case 5 -> new Forgotten(process(), positiveNumber());
                case 6 -> new CutRequest(random.nextLong(), random.nextInt(3), numbers());
                default -> new CutPart(random.nextLong(), 0, 1, text());
            };
        }

        /**
         * Returns the same message to all receivers, because different messages with the same number are not detected.
         */
        private Published published(MessageId id) {
            return published.computeIfAbsent(
                    id,
                    key -> new Published(id, ids(), "honest".substring(random.nextInt(3)), text(), Guarantee.HANDLED));
        }

        private Phase phase() {
            return random.nextInt(20) == 0 ? Phase.LEAVING : SyncWriter.PHASES.get(random.nextInt(3));
        }

        private List<Progress> progress() {
            List<Progress> progress = new ArrayList<>();
            for (int i = random.nextInt(5); i > 0; i--) {
                long delivered = nonNegativeNumber();
                long handled = Math.min(delivered, nonNegativeNumber());
                progress.add(new Progress(
                        process(),
                        SyncWriter.PRESENCES.get(random.nextInt(Presence.values().length)),
                        nonNegativeNumber(),
                        delivered,
                        handled,
                        Math.min(delivered, nonNegativeNumber()),
                        Math.min(handled, nonNegativeNumber())));
            }
            return progress;
        }

        private Map<ProcessId, Long> numbers() {
            Map<ProcessId, Long> numbers = new TreeMap<>();
            ids().forEach(id -> numbers.put(id.sender(), id.number()));
            return numbers;
        }

        private List<MessageId> ids() {
            List<MessageId> ids = new ArrayList<>();
            for (int i = random.nextInt(4); i > 0; i--) {
                ids.add(id());
            }
            return ids;
        }

        private MessageId id() {
            return new MessageId(process(), positiveNumber());
        }

        private ProcessId process() {
            return random.nextInt(4) == 0
                    ? unknownProcess()
                    : knownProcesses.get(random.nextInt(knownProcesses.size()));
        }

        /**
         * Never returns one of the honest instances: messages relayed in their name are trusted, because the sender
         * knows the cluster secret.
         */
        private ProcessId hostileOrUnknownProcess() {
            return random.nextInt(4) == 0 ? unknownProcess() : knownProcesses.get(knownProcesses.size() - 1);
        }

        private ProcessId unknownProcess() {
            return new ProcessId("unknown " + random.nextInt(10_000), random.nextInt(3));
        }

        private Range range() {
            long first = positiveNumber();
            return new Range(first, Math.max(first, nonNegativeNumber()));
        }

        private long positiveNumber() {
            return Math.max(1, nonNegativeNumber());
        }

        /** Returns a number that is usually small and plausible, and otherwise of arbitrary magnitude. */
        private long nonNegativeNumber() {
            return random.nextInt(3) > 0 ? random.nextInt(8) : random.nextLong() >>> 1 + random.nextInt(63);
        }

        private Body text() {
            return Body.of(new byte[random.nextInt(20)]);
        }
    }
}
