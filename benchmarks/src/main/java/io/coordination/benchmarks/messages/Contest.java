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
final class Contest implements Closeable {

    private static final int MEASURED_ITERATIONS = 3;

    private final int members;
    private final List<Links> links = new ArrayList<>();
    private final Map<Contender, Group> groups = new EnumMap<>(Contender.class);
    private final Map<Contender, ReceiptTracker> receipts = new EnumMap<>(Contender.class);

    private Contest(int members) {
        this.members = members;
    }

    /** Starts the implementations that do not use encryption. */
    static Contest plain(int members) throws Exception {
        Contest contest = new Contest(members);
        Links listed = Links.listed(members);
        contest.groups.put(Contender.BASELINE, new BareLinks(listed, contest.receipts(Contender.BASELINE)));
        contest.startCausalOrder(Contender.CAUSAL, listed);
        contest.groups.put(Contender.JGROUPS, new JGroups(members, Map.of(), contest.receipts(Contender.JGROUPS)));
        return contest;
    }

    /** Starts the implementations that use encryption, with unencrypted links as their baseline. */
    static Contest encrypted(int members) throws Exception {
        Contest contest = new Contest(members);
        Links listed = Links.listed(members);
        contest.groups.put(Contender.BASELINE, new BareLinks(listed, contest.receipts(Contender.BASELINE)));
        contest.open(listed);
        contest.startCausalOrder(Contender.CAUSAL_ENCRYPTED, Links.discovered(members));
        try (JGroupsTls tls = new JGroupsTls()) {
            contest.groups.put(
                    Contender.JGROUPS_TLS,
                    new JGroups(members, tls.properties(), contest.receipts(Contender.JGROUPS_TLS)));
        }
        return contest;
    }

    private void startCausalOrder(Contender contender, Links unopened) throws InterruptedException {
        CausalGroup causal = new CausalGroup(unopened, receipts(contender));
        groups.put(contender, causal);
        open(unopened);
        causal.start();
    }

    private void open(Links unopened) throws InterruptedException {
        links.add(unopened);
        unopened.open();
    }

    private ReceiptTracker receipts(Contender contender) {
        return receipts.computeIfAbsent(contender, key -> new ReceiptTracker(members));
    }

    /** Runs the implementations without recording results. */
    void warmUp(int bytes, int iterations, Duration iteration) throws Exception {
        for (int i = 0; i < iterations; i++) {
            for (Contender contender : groups.keySet()) {
                trial(contender, bytes, iteration.dividedBy(2));
            }
        }
    }

    /** Returns the result of each implementation in each round, for messages of the given size. */
    Map<Contender, List<Trial>> run(int bytes, int rounds, Duration iteration) throws Exception {
        Map<Contender, List<Trial>> trials = new EnumMap<>(Contender.class);
        for (int round = 0; round < rounds; round++) {
            for (Contender contender : groups.keySet()) {
                Trial trial = trial(contender, bytes, iteration.multipliedBy(MEASURED_ITERATIONS));
                trials.computeIfAbsent(contender, key -> new ArrayList<>()).add(trial);
                System.out.println(members + " members, " + bytes + " bytes: " + contender + " " + trial);
            }
        }
        return trials;
    }

    private Trial trial(Contender contender, int bytes, Duration duration) throws Exception {
        Group group = groups.get(contender);
        if (group == null) {
            throw new IllegalStateException(contender + " was not started.");
        }
        double perSecond = new FloodLoad(group, receipts(contender), bytes).run(duration);
        return Trial.of(perSecond, SteadyLoad.run(group, receipts(contender), bytes, SteadyLoad.PER_SECOND, duration));
    }

    /** Runs a trial in which one member publishes at the given rate. */
    Trial atRate(Contender contender, int bytes, int perSecond, Duration duration) throws Exception {
        return Trial.of(
                perSecond,
                SteadyLoad.run(
                        Objects.requireNonNull(groups.get(contender)),
                        receipts(contender),
                        bytes,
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
