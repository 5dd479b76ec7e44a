package io.coordination.benchmarks.recovery;

import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import io.coordination.benchmarks.stores.Servers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Kills processes that have operations in progress, and times the rollbacks on a surviving instance. */
final class CrashBenchmark {

    private static final int BACKLOG = 2_000;

    /** The time between two renewals of the default lease. */
    private static final long RENEWAL_MILLIS = 1_000;

    private final Servers servers;
    private final ResultPage page;

    CrashBenchmark(Servers servers, ResultPage page) {
        this.servers = servers;
        this.page = page;
    }

    void measureTakeover(int rounds) throws IOException, InterruptedException {
        List<Double> withoutLock = new ArrayList<>();
        List<Double> withLock = new ArrayList<>();
        // Both applications are mostly idle, so they can be measured concurrently
        try (Survivor survivorWithoutLock = new Survivor(servers, "takeover");
                Survivor survivorWithLock = new Survivor(servers, "takeover_lock")) {
            for (int round = 0; round < rounds; round++) {
                // Each round kills the process at a different point between two lease renewals
                long pause = RENEWAL_MILLIS * round / rounds;
                crash(survivorWithoutLock, Victim.Method.WITHOUT_LOCK, pause);
                crash(survivorWithLock, Victim.Method.WITH_LOCK, pause);
                withoutLock.add(survivorWithoutLock.awaitRecovery().secondsToFirstBegin());
                withLock.add(survivorWithLock.awaitRecovery().secondsToFirstBegin());
            }
        }
        String title = "From `kill -9` to the rollback";
        List<List<String>> rows = new ArrayList<>();
        for (Victim.Method method : Victim.Method.values()) {
            Spread seconds = Spread.of(method == Victim.Method.WITH_LOCK ? withLock : withoutLock);
            rows.add(List.of(method.label, seconds.format()));
        }
        page.addTable(title, List.of("", "seconds"), rows);
        page.addParagraph("A process with one open operation is killed."
                + " The measurement ends at the first line of the rollback method, on a running instance"
                + " with the default settings. Locks are in PostgreSQL.");
    }

    private static void crash(Survivor survivor, Victim.Method method, long pauseMillis)
            throws IOException, InterruptedException {
        survivor.startVictim(method, 1);
        Thread.sleep(pauseMillis);
        survivor.killVictim();
    }

    void measureBacklog(int rounds) throws IOException, InterruptedException {
        List<List<Double>> trials = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            trials.add(recoverBacklog(round));
        }
        List<String> row = new ArrayList<>(List.of(Spread.formatNumber(BACKLOG)));
        IntStream.range(0, trials.get(0).size())
                .forEach(column -> row.add(Spread.of(
                                trials.stream().map(trial -> trial.get(column)).toList())
                        .format()));
        page.addTable(
                "Recovery of many open operations",
                List.of(
                        "operations",
                        "from the kill, s",
                        "from the first rollback, s",
                        "rollbacks per second",
                        "repeated rollbacks"),
                List.of(row));

        page.addParagraph(
                "A process opens asynchronous operations that commit a sale and never complete. Then it is killed. Each rollback inserts a refund in a transaction, and both times end at the last of those commits. The survivor has the default settings. The run fails unless each sale has a refund.");
    }

    private List<Double> recoverBacklog(int round) throws IOException, InterruptedException {
        try (Survivor survivor = new Survivor(servers, "backlog_" + round)) {
            survivor.startVictim(Victim.Method.WITHOUT_LOCK, BACKLOG);
            survivor.killVictim();
            Survivor.Recovery recovery = survivor.awaitRecovery();
            System.out.println(BACKLOG + " open operations: " + recovery);
            double seconds = recovery.secondsToLastCommit() - recovery.secondsToFirstBegin();
            return List.of(
                    recovery.secondsToLastCommit(), seconds, BACKLOG / seconds, (double) recovery.repeatedRollbacks());
        }
    }
}
