package io.coordination.benchmarks.browsers;

import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.report.GoalTable;
import io.coordination.benchmarks.report.Heap;
import io.coordination.benchmarks.report.Latencies;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.support.MessageBuilder;

/** Compares browsers connected to one instance with the same browsers spread over several instances. */
public final class BrowsersSuite {
    private static final int BROWSERS = 3_000;
    private static final int HEAP_SESSIONS = 10_000;
    private static final int FRAMES_PER_ROUND = 60_000;
    private static final int MAX_FRAMES_IN_FLIGHT = 6_000;
    private static final int LATENCY_SAMPLES = 30;

    private record Result(Spread perSecond, Spread millis) {}

    private final int rounds;

    public BrowsersSuite(int rounds) {
        this.rounds = rounds;
    }

    public ResultPage run() throws Exception {
        ResultPage page = new ResultPage("Browsers on every instance");
        page.addParagraph("The 3,000 WebSocket clients and all instances run in one JVM."
                + " Each client subscribes to one destination. The instances take turns sending messages"
                + " of 100 bytes. The single-instance setup uses only Spring's simple broker."
                + " Latency is measured from sending one message, with no other in flight, to its"
                + " arrival at each client.");
        Result unused = measure(3, 30);
        GoalTable goals = new GoalTable();
        List<List<String>> rows = new ArrayList<>();
        for (int destinations : List.of(1, 30, BROWSERS)) {
            Result oneInstance = measure(1, destinations);
            Result threeInstances = measure(3, destinations);
            rows.addAll(List.of(
                    row(1, destinations, oneInstance),
                    row(3, destinations, threeInstances),
                    row(6, destinations, measure(6, destinations))));
            goals.addLowerBound(
                    "frame rate of three instances relative to one, destinations: " + destinations,
                    0.5,
                    Spread.of(List.of(threeInstances.perSecond.median() / oneInstance.perSecond.median())));
            goals.addUpperBound(
                    "added median latency in ms, destinations: " + destinations,
                    5,
                    Spread.of(List.of(threeInstances.millis.median() - oneInstance.millis.median())));
        }
        page.addTable(
                "Instances and destinations",
                List.of("instances", "destinations", "frames per second", "median, ms"),
                rows);
        page.addTable(
                "Heap per session for 10,000 sessions, each with its own destination, excluding sockets",
                List.of("", "bytes", "after disconnecting"),
                List.of(measureHeap(1), measureHeap(3)));
        goals.addTo(page);
        return page;
    }

    private static List<String> row(int instances, int destinations, Result result) {
        return List.of("" + instances, "" + destinations, result.perSecond.format(), result.millis.format());
    }

    private Result measure(int instances, int destinations) throws Exception {
        try (Brokers brokers = new Brokers(instances);
                Browsers browsers = new Browsers(brokers, BROWSERS, destinations)) {
            TimeUnit.SECONDS.sleep(3);
            List<Double> perSecond = new ArrayList<>();
            List<Double> millis = new ArrayList<>();
            for (int round = 0; round < rounds; round++) {
                long start = System.nanoTime();
                send(
                        brokers,
                        browsers,
                        destinations,
                        FRAMES_PER_ROUND / (BROWSERS / destinations),
                        MAX_FRAMES_IN_FLIGHT);
                perSecond.add(FRAMES_PER_ROUND * 1e9 / (System.nanoTime() - start));
                browsers.latencies = new Latencies();
                send(brokers, browsers, destinations, LATENCY_SAMPLES, 0);
                millis.add(Latencies.quantileMicros(List.of(browsers.latencies), 0.5) / 1_000);
            }
            return new Result(Spread.of(perSecond), Spread.of(millis));
        }
    }

    private static void send(Brokers brokers, Browsers browsers, int destinations, int messages, int maxInFlight)
            throws InterruptedException {
        SplittableRandom random = new SplittableRandom(1);
        long before = browsers.receivedFrames.sum();
        for (int i = 1; i <= messages; i++) {
            brokers.send(i, random.nextInt(destinations));
            long minFrames = before + (long) i * (BROWSERS / destinations) - (i == messages ? 0 : maxInFlight);
            Await.until(() -> browsers.receivedFrames.sum() >= minFrames, "the frames have arrived");
        }
    }

    private static List<String> measureHeap(int instances) throws Exception {
        try (Brokers brokers = new Brokers(instances)) {
            TimeUnit.SECONDS.sleep(3);
            MessageChannel inbound = brokers.contexts.get(0).getBean("clientInboundChannel", MessageChannel.class);
            long before = Heap.usedBytes();
            List<String> row = new ArrayList<>(List.of(
                    instances == 1 ? "one instance" : "one of three instances, including the replicas on the others"));
            for (SimpMessageType type : List.of(SimpMessageType.SUBSCRIBE, SimpMessageType.DISCONNECT)) {
                for (int i = 0; i < HEAP_SESSIONS; i++) {
                    SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create(type);
                    headers.setSessionId("session-" + i);
                    headers.setSubscriptionId("0");
                    headers.setDestination("/topic/" + i);
                    inbound.send(MessageBuilder.createMessage(new byte[0], headers.getMessageHeaders()));
                }
                TimeUnit.SECONDS.sleep(2);
                row.add(Spread.formatNumber((double) Heap.growthSince(before, brokers) / HEAP_SESSIONS));
            }
            return row;
        }
    }
}
