package io.coordination.causal;

import io.coordination.causal.Instances.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A random walk (seeded simulation) in which listed voters and workers stop gracefully and restart, one at a time,
 * while the others publish. No faults are injected, but links take a while to come up. No message may be missed, no
 * publisher may wait, and no process may report a loss.
 */
final class RestartWalk {

    private static final String TOPIC = "orders";
    private static final int ROUNDS = 6;
    private static final Duration TIMEOUT = Duration.ofSeconds(8);
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** The maximum delay between the connection attempts of a worker without links. */
    private static final int MAX_LINK_DELAY_MILLIS = 500;

    private static final int MAX_HANDLER_MILLIS = 60;

    /** How the other processes learn that a process is stopping. */
    private enum StopSignal {
        /** A stop message is sent, and the links stay open for a while. */
        MESSAGE,
        /** The links close without a stop message, as in release 0.2. */
        END_OF_LINK,
        BOTH
    }

    private record RunningInstance(Instance instance, Set<String> handled) {}

    final Map<String, Long> counts = new TreeMap<>();

    private final long seed;
    private final SplittableRandom random;
    private final Instances cluster = new Instances();
    private final List<String> nodes = new ArrayList<>();
    private final List<String> voters;
    private final boolean useInboxes;
    private final Map<String, RunningInstance> running = new TreeMap<>();
    private int publishedCount;

    RestartWalk(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
        cluster.settings = MessageSettings.defaults().withPatience(TIMEOUT);
        cluster.links.reportsAlone = true;
        voters =
                IntStream.range(0, 1 + random.nextInt(3)).mapToObj(i -> "v" + i).toList();
        nodes.addAll(voters);
        IntStream.range(0, random.nextInt(4)).forEach(i -> nodes.add("w" + i));
        useInboxes = random.nextBoolean();
    }

    void run() {
        List<String> unstarted = new ArrayList<>(nodes);
        while (!unstarted.isEmpty()) {
            start(unstarted.remove(random.nextInt(unstarted.size())));
        }
        assertHandledEverywhere(publishFromAll());
        for (int round = 0; round < ROUNDS; round++) {
            restart(nodes.get(random.nextInt(nodes.size())));
        }
    }

    private void restart(String node) {
        boolean othersStayConnected = !voters.equals(List.of(node));
        stop(node);
        List<String> publishedWhileDown = publishFromAll();
        if (othersStayConnected) {
            publishAndAwaitConfirmation(Guarantee.DELIVERED);
            publishAndAwaitConfirmation(Guarantee.HANDLED);
        }
        boolean isLate = othersStayConnected && random.nextInt(4) == 0;
        cluster.advance(isLate ? TIMEOUT.multipliedBy(2) : Duration.ofMillis(random.nextInt(1_500)));
        List<RunningInstance> others = List.copyOf(running.values());
        start(node);
        assertHandledEverywhere(publishFromAll());
        (useInboxes && !isLate ? running.values() : others)
                .forEach(member -> assertHandled(member, publishedWhileDown));
        counts.merge(useInboxes ? "restarts with an inbox" : "restarts", 1L, Long::sum);
    }

    /** Starts an instance and returns at the point where application startup would complete. */
    private void start(String node) {
        for (String other : running.keySet()) {
            cluster.links.cut(node, other);
            Object unused = cluster.time.at(
                    cluster.time.now().nanos() + random.nextInt(MAX_LINK_DELAY_MILLIS) * NANOS_PER_MILLI,
                    () -> cluster.links.restore(node, other));
        }
        UnaryOperator<SynchronizerBuilder> withSlowWorkers = builder -> builder.workers(task -> cluster.time.at(
                cluster.time.now().nanos() + random.nextInt(MAX_HANDLER_MILLIS) * NANOS_PER_MILLI, task));
        Instance instance = voters.contains(node)
                ? cluster.create(node, withSlowWorkers)
                : cluster.createWorker(node, withSlowWorkers);
        voters.stream().filter(voter -> !voter.equals(node)).forEach(instance.endpoint::addListedMember);
        Set<String> handled = new HashSet<>();
        instance.subscribe(Subscriber.of(TOPIC, String.class, message -> handled.add(message.payload())));
        if (useInboxes) {
            instance.subscribe(Instances.subscriberWithInbox());
        }
        running.put(node, new RunningInstance(instance, handled));
        instance.start();
        await(
                instance.self + " is blocked during startup",
                1_500,
                () -> instance.synchronizer.status().state() == MessagesStatus.State.JOINED);
    }

    private void stop(String node) {
        Instance instance = running.remove(node).instance;
        StopSignal signal = StopSignal.values()[random.nextInt(StopSignal.values().length)];
        cluster.links.extraLoss =
                (from, to, body) -> signal == StopSignal.END_OF_LINK && body.bytes()[0] == StopNotice.STOPPED;
        instance.synchronizer.close();
        cluster.advance(Duration.ofMillis(2));
        if (signal == StopSignal.MESSAGE) {
            instance.crash();
        } else {
            cluster.links.shutDown(instance.endpoint);
        }
    }

    private List<String> publishFromAll() {
        List<String> messages = new ArrayList<>();
        for (RunningInstance member : running.values()) {
            messages.add("message " + ++publishedCount + " of " + member.instance.self);
            member.instance.publish(TOPIC, messages.get(messages.size() - 1));
        }
        return messages;
    }

    private void publishAndAwaitConfirmation(Guarantee guarantee) {
        List<RunningInstance> present = List.copyOf(running.values());
        Instance publisher = present.get(random.nextInt(present.size())).instance;
        String message = "message " + ++publishedCount + " of " + publisher.self;
        CompletableFuture<MessageId> confirmed = publisher.publishWithGuarantee(guarantee, TOPIC, message);
        await(publisher.self + " waits for a stopped process", 800, confirmed::isDone);
        if (guarantee == Guarantee.HANDLED && !present.stream().allMatch(member -> member.handled.contains(message))) {
            throw violation(message + " is confirmed too early");
        }
        counts.merge("confirmations", 1L, Long::sum);
    }

    private void await(String problem, int millis, BooleanSupplier condition) {
        for (int waited = 0; !condition.getAsBoolean(); waited += 5) {
            if (waited > millis) {
                throw violation(problem);
            }
            cluster.advance(Duration.ofMillis(5));
        }
    }

    private void assertHandledEverywhere(List<String> messages) {
        cluster.advance(Duration.ofSeconds(3));
        running.values().forEach(member -> assertHandled(member, messages));
    }

    private void assertHandled(RunningInstance process, List<String> messages) {
        for (String message : messages) {
            if (!process.handled.contains(message)) {
                throw violation(process.instance.self + " misses " + message);
            }
        }
        for (String event : process.instance.events) {
            if (!event.endsWith("GOODBYE") && !event.endsWith("REPLACED")) {
                throw violation(process.instance.self + " reports " + event);
            }
        }
    }

    private AssertionError violation(String problem) {
        return new AssertionError("Seed " + seed + ": " + problem + "\n" + nodes + ", inboxes: " + useInboxes + ", at "
                + cluster.time.now().nanos() / NANOS_PER_MILLI + " ms");
    }
}
