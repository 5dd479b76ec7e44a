package io.coordination.peerjob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coordination.channel.Body;
import io.coordination.channel.Cause;
import io.coordination.channel.MalformedMessageException;
import io.coordination.job.JobStore;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Row;
import io.coordination.peerjob.JobMessage.Kind;
import io.coordination.peerjob.JobWire.Bundle;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@Tag("integration")
class PeerJobStoreTests {

    private final LinkedVoters cluster = new LinkedVoters();

    @Test
    void workerAndVotersShareRowsAndHistories() {
        cluster.start("a", "b", "c", "worker");

        assertThat(cluster.histories("a", List.of("job"))).isEmpty();
        assertThat(readVersion("a")).isZero();
        assertThat(write("worker", 0)).isTrue();
        assertThat(write("a", 0)).isFalse();
        assertThat(write("a", -1)).isFalse();
        assertThat(write("b", 1)).isTrue();

        assertThat(cluster.read("c", List.of("job", "other")).rows()).isEqualTo(Map.of("job", new Row(2, "by b")));
        assertThat(cluster.histories("worker", List.of("job"))).isEqualTo(Map.of("job", "b\nworker\n"));
        assertThat(cluster.store("a").warning()).isNull();
    }

    @Test
    void exactlyOneOfManyWritersWinsEachJob() {
        List<String> nodes = Stream.concat(
                        LinkedVoters.VOTERS.stream(), IntStream.range(0, 17).mapToObj(i -> "worker-" + i))
                .toList();
        cluster.start(nodes.toArray(String[]::new));
        List<Proposal> proposals = new ArrayList<>();
        for (String node : nodes) {
            List<Proposal> claims = jobNames(500).stream()
                    .map(job -> new Proposal(job, Kind.READ, new Change(job, 0, new Row(1, node), "")))
                    .toList();
            cluster.store(node).submit(claims);
            proposals.addAll(claims);
        }

        cluster.time.advance(Duration.ofSeconds(1));

        assertThat(proposals).allMatch(claim -> claim.result.isDone());
        assertThat(proposals.stream()
                        .filter(claim -> claim.result.join().isWritten())
                        .map(claim -> claim.name))
                .containsExactlyInAnyOrderElementsOf(jobNames(500));
    }

    @Test
    void fullHistoriesSurviveARollingRestartOfVoters() {
        cluster.start("a", "b", "c", "worker");
        String history = "h".repeat(JobStore.HISTORY_LENGTH);
        List<Change> changes = jobNames(1_000).stream()
                .map(job -> new Change(job, 0, new Row(1, "state"), history + "cut"))
                .toList();
        assertThat(cluster.replace("worker", changes)).hasSize(1_000);

        for (String voter : LinkedVoters.VOTERS) {
            cluster.stop(voter);
            cluster.start(voter);
        }

        assertThat(cluster.histories("worker", jobNames(1_000)))
                .hasSize(1_000)
                .allSatisfy((job, stored) -> assertThat(stored).isEqualTo(history));
    }

    @Test
    void callWithoutMajorityFailsAndListsReachableVoters() {
        cluster.start("a", "b", "c");
        write("a", 0);
        cluster.network.unplug("a");

        assertThat(write("b", 1)).isTrue();
        assertThatThrownBy(() -> write("a", 1)).hasMessageContaining("2 of the voters [a, b, c] must answer");
        assertThatThrownBy(() -> cluster.read("a", jobNames(500))).hasMessageContaining("Reachable: [a]");

        cluster.network.plugIn("a");
        cluster.time.advance(Duration.ofSeconds(15));
        assertThat(readVersion("a")).isEqualTo(2);
    }

    @Test
    void restartedVoterWaitsOneGrantPeriodIfAnotherIsDown() {
        cluster.start("a", "b", "c");
        write("a", 0);
        cluster.stop("b", "c");
        cluster.start("b");

        assertThatThrownBy(() -> readVersion("a")).hasMessageContaining("must answer");
        cluster.time.advance(LinkedVoters.GRANT_DURATION);

        assertThat(write("b", 1)).isTrue();
    }

    @Test
    void twoRestartedVotersRecoverFromTheThirdImmediately() {
        cluster.start("a", "b", "c");
        write("a", 0);
        cluster.stop("b", "c");
        cluster.start("b", "c");
        cluster.stop("a");

        assertThat(readVersion("b")).isOne();
    }

    @Test
    void instanceThatCannotAcquireLocksClaimsNoJobs() {
        cluster.nodesUnableToLock.add("a");
        cluster.start("a", "b", "c");

        assertThatThrownBy(() -> write("a", 0)).hasMessageContaining("until it can acquire locks");
        assertThat(write("b", 0)).isTrue();
    }

    @Test
    void jobsKeepRunningBesideVotersWithoutStore() {
        cluster.startWithoutStore("b", "c");
        cluster.start("a");
        assertThat(write("a", 0)).isTrue();
        assertThat(cluster.store("a").warning()).contains("The voters [b, c] keep no jobs");

        cluster.stop("b");
        assertThat(write("a", 1)).isTrue();
        cluster.start("b");
        assertThat(write("b", 2)).isTrue();
        assertThat(cluster.store("a").warning()).isNull();
        assertThat(cluster.channel("c").counts().refused(Cause.DESTINATION)).isZero();

        cluster.stop("c");
        cluster.start("c");
        assertThat(readVersion("c")).isEqualTo(3);
    }

    @Test
    void workerKeepsItsJobsWhileNoVoterHasAStore() {
        cluster.startWithoutStore("a", "b", "c");
        cluster.start("worker");

        assertThat(write("worker", 0)).isTrue();
        assertThat(readVersion("worker")).isOne();
        assertThat(cluster.store("worker").warning()).contains("[a, b, c]");
    }

    @Test
    void nothingIsSentWithoutJobs() {
        List<Body> bodies = new ArrayList<>();
        cluster.startWithoutStore("c");
        cluster.channel("c").receive(PeerJobStore.DESTINATION, (from, body) -> bodies.add(body));
        cluster.start("a", "b", "worker");
        cluster.time.advance(Duration.ofMinutes(1));
        assertThat(bodies).isEmpty();

        Throwable unused = catchThrowable(() -> readVersion("worker"));
        assertThat(bodies).isNotEmpty();
    }

    @Test
    void instancesUseMedianOfVoterClocks() {
        cluster.clockOffsets.putAll(
                Map.of("a", Duration.ofMinutes(-3), "c", Duration.ofMinutes(4), "worker", Duration.ofMinutes(2)));
        cluster.start("a", "b", "c", "worker");
        Instant expected = Instant.EPOCH.plusNanos(1_000 * cluster.time.micros());

        assertThat(Stream.of("a", "b", "c", "worker")
                        .map(node -> cluster.store(node).now()))
                .allSatisfy(
                        now -> assertThat(Duration.between(expected, now).abs()).isLessThan(Duration.ofMillis(2)));
    }

    @Test
    void maximumSizeJobIsStoredAndLargerOneIsRejected() {
        cluster.start("a", "b", "c");
        String name = "€".repeat(JobWire.MAX_NAME_LENGTH);
        Row row = new Row(1, "s".repeat(JobWire.MAX_STATE_LENGTH));
        Change largest = new Change(name, 0, row, "h".repeat(JobStore.HISTORY_LENGTH));

        assertThat(cluster.replace("a", List.of(largest))).containsExactly(name);
        assertThatThrownBy(() -> cluster.store("a").read(List.of(name + "!")))
                .hasMessageContaining("must have at most 4000 characters");
        assertThatThrownBy(() ->
                        cluster.store("a").replace(List.of(new Change("job", 0, new Row(1, row.state() + "!"), ""))))
                .hasMessageContaining("must have at most 32000 characters");
    }

    @Test
    void fullVoterRejectsNewJobsButServesExistingOnes() {
        cluster.start("a", "b", "c");
        write("a", 0);
        List<Change> changes = jobNames(Replica.MAX_JOBS - 1).stream()
                .map(job -> new Change(job, 0, new Row(1, ""), ""))
                .toList();
        cluster.replace("a", changes);

        assertThatThrownBy(() -> cluster.replace("a", List.of(new Change("further", 0, new Row(1, ""), ""))))
                .hasMessageContaining("A voter keeps 10000 jobs");
        assertThat(write("b", 1)).isTrue();
    }

    @Test
    void fullVoterForgetsJobsThatAreOlderThanTheRetention() {
        Replica replica = new Replica();
        jobNames(Replica.MAX_JOBS)
                .forEach(job -> replica.mergeCopy(StoredJob.absent(job).withBallot(1)));
        long retention = JobStore.RETENTION.toNanos() / 1_000;

        assertThat(Stream.of(retention, retention + 2)
                        .map(ballot -> new JobMessage(
                                Kind.PREPARE,
                                1,
                                1,
                                List.of(StoredJob.absent("new").withPromise(ballot))))
                        .map(request -> replica.respond(request).kind()))
                .containsExactly(Kind.FULL, Kind.YES);
    }

    @Test
    void corruptedBodyIsRejectedOrRoundTripsExactly() throws MalformedMessageException {
        StoredJob job = StoredJob.absent("job").withChange(new Change("job", 0, new Row(7, "state"), "run\n"), 99);
        Bundle bundle = new Bundle(Map.of("a", 5L, "b", 6L), List.of(new JobMessage(Kind.ACCEPT, 5, 1, List.of(job))));
        byte[] bytes = JobWire.write(bundle).get(0).bytes();
        assertThat(JobWire.read(Body.of(bytes))).isEqualTo(bundle);

        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            byte[] damaged = Arrays.copyOf(bytes, 1 + random.nextInt(bytes.length + 3));
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            Body body = Body.of(damaged);
            assertThat(catchThrowable(
                            () -> assertThat(JobWire.write(JobWire.read(body))).containsExactly(body)))
                    .matches(failure -> failure == null || failure instanceof MalformedMessageException);
        }
    }

    private static List<String> jobNames(int count) {
        return IntStream.range(0, count).mapToObj(i -> "job-" + i).toList();
    }

    private boolean write(String node, long expected) {
        Change change = new Change("job", expected, new Row(expected + 1, "by " + node), node + "\n");
        return cluster.replace(node, List.of(change)).equals(Set.of("job"));
    }

    private long readVersion(String node) {
        return cluster.read(node, List.of("job"))
                .rows()
                .getOrDefault("job", new Row(0, ""))
                .version();
    }
}
