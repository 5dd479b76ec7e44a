package io.coordination.benchmarks.messages;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Runs all compared implementations in this JVM. Each round runs them one after another, so that a machine slowdown
 * affects all of them. The other implementations are idle while one is measured.
 */
final class MessagingComparison implements Closeable {

    private static final int MEASURED_ITERATIONS = 3;

    private final int memberCount;
    private final List<Links> links = new ArrayList<>();
    private final Map<Implementation, Group> groups = new EnumMap<>(Implementation.class);
    private final Map<Implementation, ReceiptTracker> receipts = new EnumMap<>(Implementation.class);

    private MessagingComparison(int memberCount) {
        this.memberCount = memberCount;
    }

    /** Starts the implementations that do not use encryption. */
    static MessagingComparison startUnencrypted(int memberCount) throws Exception {
        MessagingComparison comparison = new MessagingComparison(memberCount);
        Links listed = Links.withMemberList(memberCount);
        comparison.groups.put(
                Implementation.BASELINE, new BaselineGroup(listed, comparison.receipts(Implementation.BASELINE)));
        comparison.startCausalOrder(Implementation.CAUSAL, listed);
        comparison.groups.put(
                Implementation.JGROUPS,
                new JGroupsGroup(memberCount, Map.of(), comparison.receipts(Implementation.JGROUPS)));
        return comparison;
    }

    /** Starts the implementations that use encryption, with unencrypted links as their baseline. */
    static MessagingComparison startEncrypted(int memberCount) throws Exception {
        MessagingComparison comparison = new MessagingComparison(memberCount);
        Links listed = Links.withMemberList(memberCount);
        comparison.groups.put(
                Implementation.BASELINE, new BaselineGroup(listed, comparison.receipts(Implementation.BASELINE)));
        comparison.open(listed);
        comparison.startCausalOrder(Implementation.CAUSAL_ENCRYPTED, Links.withDiscovery(memberCount));
        try (JGroupsTls tls = new JGroupsTls()) {
            comparison.groups.put(
                    Implementation.JGROUPS_TLS,
                    new JGroupsGroup(memberCount, tls.properties(), comparison.receipts(Implementation.JGROUPS_TLS)));
        }
        return comparison;
    }

    private void startCausalOrder(Implementation implementation, Links newLinks) throws InterruptedException {
        CausalGroup causal = new CausalGroup(newLinks, receipts(implementation));
        groups.put(implementation, causal);
        open(newLinks);
        causal.start();
    }

    private void open(Links newLinks) throws InterruptedException {
        links.add(newLinks);
        newLinks.open();
    }

    private ReceiptTracker receipts(Implementation implementation) {
        return receipts.computeIfAbsent(implementation, key -> new ReceiptTracker(memberCount));
    }

    /** Runs the implementations without recording results. */
    void warmUp(int payloadSize, int iterations, Duration iterationTime) throws Exception {
        for (int i = 0; i < iterations; i++) {
            for (Implementation implementation : groups.keySet()) {
                runTrial(implementation, payloadSize, iterationTime.dividedBy(2));
            }
        }
    }

    /** Returns the result of each implementation in each round, for messages of the given size. */
    Map<Implementation, List<Trial>> run(int payloadSize, int rounds, Duration iterationTime) throws Exception {
        Map<Implementation, List<Trial>> trials = new EnumMap<>(Implementation.class);
        for (int round = 0; round < rounds; round++) {
            for (Implementation implementation : groups.keySet()) {
                Trial trial = runTrial(implementation, payloadSize, iterationTime.multipliedBy(MEASURED_ITERATIONS));
                trials.computeIfAbsent(implementation, key -> new ArrayList<>()).add(trial);
                System.out.println(
                        memberCount + " members, " + payloadSize + " bytes: " + implementation + " " + trial);
            }
        }
        return trials;
    }

    private Trial runTrial(Implementation implementation, int payloadSize, Duration duration) throws Exception {
        Group group = groups.get(implementation);
        if (group == null) {
            throw new IllegalStateException(implementation + " was not started.");
        }
        double perSecond = new SaturationLoad(group, receipts(implementation), payloadSize).run(duration);
        return Trial.of(
                perSecond,
                SteadyLoad.run(group, receipts(implementation), payloadSize, SteadyLoad.MESSAGES_PER_SECOND, duration));
    }

    /** Runs a trial in which one member publishes at the given rate. */
    Trial runAtRate(Implementation implementation, int payloadSize, int perSecond, Duration duration) throws Exception {
        return Trial.of(
                perSecond,
                SteadyLoad.run(
                        Objects.requireNonNull(groups.get(implementation)),
                        receipts(implementation),
                        payloadSize,
                        perSecond,
                        duration));
    }

    @Override
    public void close() throws IOException {
        for (Group group : groups.values()) {
            group.close();
        }
        links.forEach(Links::close);
    }
}
