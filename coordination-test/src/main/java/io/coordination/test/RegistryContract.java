package io.coordination.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.discovery.NodeIdReservations;
import io.coordination.discovery.Registry;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Contract tests for the {@link Registry} and the {@link NodeIdReservations} of a store. Each test uses a cluster of its own. */
public abstract class RegistryContract {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration INSTANT = Duration.ofMillis(1);
    private static final ProcessId WEB = new ProcessId("web", 1);

    private final String cluster = UUID.randomUUID().toString();

    /** Creates the suite. */
    protected RegistryContract() {}

    /** Returns a new client of the registry, as a further instance of the cluster would use. */
    protected abstract Registry registry(String clusterName);

    /** Returns a new client of the reservations, as a further instance of the cluster would use. */
    protected abstract NodeIdReservations reservations(String clusterName);

    private static String id(int number) {
        return "%032x".formatted(number);
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - deadline)
                    .as("the entry has expired within a minute")
                    .isNegative();
        }
    }

    @Test
    void otherInstancesSeeAnEntryUntilItIsRemoved() {
        String details = "'\"\\%?_ " + "x".repeat(505);
        registry(cluster).put(id(1), WEB, details, HOUR);

        assertThat(registry(cluster).list()).singleElement().satisfies(entry -> {
            assertThat(entry.process()).isEqualTo(WEB);
            assertThat(entry.details()).isEqualTo(details);
            assertThat(entry.until() - entry.since())
                    .isBetween(TimeUnit.MINUTES.toMicros(59), TimeUnit.MINUTES.toMicros(61));
        });

        registry(cluster).remove(id(2));
        assertThat(registry(cluster).list()).hasSize(1);
        registry(cluster).remove(id(1));
        assertThat(registry(cluster).list()).isEmpty();
    }

    @Test
    void renewalExtendsAnEntryAndKeepsItsStart() {
        Registry registry = registry(cluster);
        registry.put(id(1), WEB, "details", HOUR);
        Registry.Entry first = registry.list().get(0);

        registry.put(id(1), WEB, "details", HOUR.multipliedBy(2));

        assertThat(registry.list()).singleElement().satisfies(entry -> {
            assertThat(entry.since()).isEqualTo(first.since());
            assertThat(entry.until()).isGreaterThan(first.until());
        });
    }

    @Test
    void entryExpiresWithoutAffectingOthers() {
        Registry registry = registry(cluster);
        registry.put(id(1), WEB, "details", HOUR);
        registry.put(id(2), new ProcessId("killed", 1), "details", INSTANT);

        await(() -> registry.list().size() < 2);

        assertThat(registry.list()).extracting(Registry.Entry::process).containsExactly(WEB);
    }

    @Test
    void clustersAreSeparate() {
        registry(cluster).put(id(1), WEB, "details", HOUR);
        reservations(cluster).reserve("host", id(1), HOUR);

        assertThat(registry(cluster + "-other").list()).isEmpty();
        assertThat(reservations(cluster + "-other").reserve("host", id(2), HOUR).claimant())
                .isEqualTo(id(2));
    }

    @Test
    void nodeIdHasOneClaimantUntilItIsReleased() {
        NodeIdReservations reservations = reservations(cluster);
        List<CompletableFuture<String>> attempts = IntStream.range(0, 8)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> reservations.reserve("host", id(i), HOUR).claimant(), task -> new Thread(task).start()))
                .toList();
        List<String> winners =
                attempts.stream().map(CompletableFuture::join).distinct().toList();
        assertThat(winners).hasSize(1);

        reservations.release("host", id(10));
        assertThat(reservations.reserve("host", id(10), HOUR).claimant()).isEqualTo(winners.get(0));
        assertThat(reservations.reserve("host.2", id(10), HOUR).claimant()).isEqualTo(id(10));

        reservations.release("host", winners.get(0));
        assertThat(reservations.reserve("host", id(11), HOUR).claimant()).isEqualTo(id(11));
    }

    @Test
    void reservationExpires() {
        NodeIdReservations reservations = reservations(cluster);
        reservations.reserve("host", id(1), HOUR);
        reservations.reserve("host", id(1), INSTANT);

        await(() -> reservations.reserve("host", id(2), HOUR).claimant().equals(id(2)));

        assertThat(registry(cluster).list()).isEmpty();
    }
}
