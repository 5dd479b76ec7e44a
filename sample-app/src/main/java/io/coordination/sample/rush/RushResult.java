package io.coordination.sample.rush;

import io.coordination.sample.rush.Attempt.Outcome;
import io.coordination.sample.show.Show;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The result of a rush (load test).
 *
 * @param show the id of the show, which was created only for this rush
 * @param buyers the number of buyers
 * @param seats the number of seats
 * @param seatsSold the seats that were sold at least once
 * @param seatsSoldTwice the seats that were sold more than once
 * @param tickets the number of sold tickets
 * @param soldBy the successful responses of each instance
 * @param buyersServed the buyers who got a ticket
 * @param buyersRefused the buyers who got no ticket
 * @param requests the number of requests
 * @param failures the requests that got an error or no response
 * @param durationMillis the time from the first request to the last response
 * @param p50Millis the median response time
 * @param p99Millis the 99th percentile of the response times
 */
record RushResult(
        RushKind kind,
        long show,
        Instant startedAt,
        int buyers,
        int seats,
        int seatsSold,
        int seatsSoldTwice,
        int tickets,
        Map<String, Long> soldBy,
        int buyersServed,
        int buyersRefused,
        int requests,
        int failures,
        double durationMillis,
        double p50Millis,
        double p99Millis) {

    static RushResult of(
            RushKind kind, Show show, Instant startedAt, int buyers, List<Attempt> attempts, Duration duration) {
        int served = (int) attempts.stream()
                .filter(attempt -> attempt.outcome() == Outcome.SOLD)
                .map(Attempt::buyer)
                .distinct()
                .count();
        List<Duration> sorted =
                attempts.stream().map(Attempt::duration).sorted().toList();
        return new RushResult(
                kind,
                show.id(),
                startedAt,
                buyers,
                show.seats().size(),
                show.seatsSold(),
                show.seatsSoldTwice(),
                show.tickets(),
                soldBy(attempts),
                served,
                buyers - served,
                attempts.size(),
                (int) attempts.stream()
                        .filter(attempt -> attempt.outcome() == Outcome.FAILED)
                        .count(),
                toMillis(duration),
                toMillis(percentile(sorted, 50)),
                toMillis(percentile(sorted, 99)));
    }

    /** Counts the successful sales of each instance, including instances that sold nothing. */
    private static Map<String, Long> soldBy(List<Attempt> attempts) {
        return attempts.stream()
                .collect(Collectors.groupingBy(
                        Attempt::instance,
                        TreeMap::new,
                        Collectors.filtering(attempt -> attempt.outcome() == Outcome.SOLD, Collectors.counting())));
    }

    private static Duration percentile(List<Duration> sorted, int percent) {
        int rank = (int) Math.ceil(sorted.size() * percent / 100.0);
        return sorted.get(Math.max(rank, 1) - 1);
    }

    private static double toMillis(Duration duration) {
        return Math.round(duration.toNanos() / 10_000.0) / 100.0;
    }
}
