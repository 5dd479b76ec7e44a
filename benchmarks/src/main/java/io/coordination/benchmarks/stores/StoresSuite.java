package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.loopback.LogSilencer;
import io.coordination.benchmarks.report.RatioTable;
import io.coordination.benchmarks.report.ResultPage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Measures locks in databases and Redis under production conditions. */
public final class StoresSuite {

    private final Schedule schedule;
    private final Selection selection;

    public StoresSuite(int rounds, Duration iteration, Selection selection) {
        this.schedule = new Schedule(rounds, iteration);
        this.selection = selection;
    }

    public ResultPage run() throws Exception {
        LogSilencer.silence();
        ResultPage page = new ResultPage("Locks in a database and in Redis");
        page.addList(List.of(
                "The servers run on this machine, without replicas. A TCP relay delays each response by "
                        + Servers.DEFAULT_DELAY.toMillis() + " ms.",
                "PostgreSQL and MariaDB flush each commit to disk. Redis keeps nothing on disk.",
                "Each instance is a Spring Boot application with Actuator and default settings, so its pool has 10 connections. All instances share one JVM.",
                "The subjects are interleaved in each round. Each time covers one whole call, which"
                        + " acquires and releases the lock.",
                "A failed call counts in the times, but not in the rate."));
        RatioTable ratios = new RatioTable();
        try (Servers servers = new Servers()) {
            for (Part part : selection.parts()) {
                long start = System.nanoTime();
                measurement(part, servers).addTo(page, ratios);
                System.out.println(part + " took " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start) + " s");
            }
        }
        ratios.addTo(page);
        return page;
    }

    private Measurement measurement(Part part, Servers servers) {
        return switch (part) {
            case THROUGHPUT -> new Throughput(servers, selection.stores(), schedule);
            case GROWTH -> new ThreadScalingMeasurement(servers, selection.stores(), schedule);
            case HANDOVER -> new HandOverCost(servers, schedule);
        };
    }
}
