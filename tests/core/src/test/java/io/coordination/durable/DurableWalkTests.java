package io.coordination.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.Seeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs {@link DurableWalk}, a randomized simulation, with many seeds. {@code -Dwalk.seeds=N} sets the number of seeds,
 * and {@code -Dwalk.seed=N} runs a single seed.
 */
@Tag("integration")
class DurableWalkTests {

    private static final int SEEDS = Seeds.outOf(150);

    @Test
    void messagesAreHandledOnceInKeyOrderBeforeDeletion() {
        Long singleSeed = Long.getLong("walk.seed");
        if (singleSeed != null) {
            new DurableWalk(singleSeed).run();
            return;
        }
        int[] counts = new int[3];
        for (int seed = 0; seed < SEEDS; seed++) {
            DurableWalk walk = new DurableWalk(seed).run();
            counts[0] += walk.kills;
            counts[1] += walk.takeovers;
            counts[2] += walk.lostRaces;
        }

        assertThat(counts[0]).as("kills").isGreaterThan(SEEDS);
        assertThat(counts[1]).as("key takeovers").isGreaterThan(SEEDS);
        assertThat(counts[2]).as("messages that ran on two instances").isGreaterThan(SEEDS / 10);
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(500, seed -> new DurableWalk(seed).run());
    }

    static Stream<Mutation> mutations() {
        String outOfOrder = "a message overtook an earlier message with the same key";
        String deletedUnhandled = "an unhandled message was deleted";
        String startedWithoutLease = "a message began without a lease";
        String leaseTakenFromOwner = "a lease was taken from its owner";
        return Stream.of(
                new Mutation(
                        "an expired lease does not count as a crash",
                        "a message keeps crashing instances",
                        Mutant.of(KeyAssignment.class, "? row : row.withCrash()", "? row : row")),
                new Mutation(
                        "the last attempt runs beside other messages",
                        "a message became a dead letter for the crash of another",
                        Mutant.of(KeyAssignment.class, "poll.isAlone() || !suspects.isEmpty()", "poll.isAlone()")),
                new Mutation(
                        "a key continues after a failure",
                        outOfOrder,
                        Mutant.of(Dispatcher.class, "outcome == Outcome.DONE && !claimedKey", "!claimedKey")),
                new Mutation(
                        "a lease is measured from the response",
                        startedWithoutLease,
                        Mutant.of(
                                Dispatcher.class,
                                "Math.min(now + TIME_SLICE_NANOS, polledAt + LEASE_NANOS - LEASE_MARGIN_NANOS)",
                                "now + TIME_SLICE_NANOS")),
                new Mutation(
                        "a claimed key is kept indefinitely",
                        startedWithoutLease,
                        Mutant.of(Dispatcher.class, "isStopped || now >= claimedKey.startDeadline", "isStopped")
                                .and(
                                        Dispatcher.class,
                                        "claimedKey -> claimedKey.startDeadline",
                                        "claimedKey -> Alarm.NEVER")),
                new Mutation(
                        "new messages ignore rows that were not read",
                        leaseTakenFromOwner,
                        Mutant.of(KeyAssignment.class, "snapshot.earliest().size() <= poll.maxKeys();", "true;")),
                new Mutation(
                        "a former owner releases a key",
                        leaseTakenFromOwner,
                        Mutant.of(
                                KeyAssignment.class, "row != null && row.owner().equals(poll.owner())", "row != null")),
                new Mutation(
                        "a failure has no backoff",
                        "a message was redelivered before its backoff had ended",
                        Mutant.of(
                                KeyAssignment.class, "now + TimeUnit.MICROSECONDS.convert(release.backoff())", "now")),
                new Mutation(
                        "grouping by key does not advance the cursor",
                        "a message was handled twice|the instances poll endlessly",
                        Mutant.of(KeyAssignment.class, "transaction.write(cursor,", "transaction.write(0,")),
                new Mutation(
                        "a key with deliveries is deleted",
                        outOfOrder + "|a failing key.*|rows remain",
                        Mutant.of(
                                KeyAssignment.class,
                                "if (row.first() == 0) {",
                                "if (row.first() == 0 || dueRows.size() > poll.maxKeys()) {")),
                new Mutation(
                        "a message that was only assigned to a key counts as handled",
                        deletedUnhandled,
                        Mutant.of(
                                TopicProgress.class,
                                "pendingWorkOf(listener.listener()).first() - 1",
                                "Long.MAX_VALUE")),
                new Mutation(
                        "messages are retained only for running listeners",
                        deletedUnhandled,
                        Mutant.of(
                                Retention.class,
                                "if (cursor.isListener()) {",
                                "if (cursor.isListener() && !progress.findRunningInstances(cursor.listener()).isEmpty()) {")),
                new Mutation(
                        "messages are not retained for a slow instance",
                        "a running instance has missed a message",
                        Mutant.of(
                                Retention.class,
                                "} else if (cursor.kind() == Kind.READER) {",
                                "} else if (handledUpTo < 0) {")),
                new Mutation(
                        "a new instance starts at the head",
                        deletedUnhandled,
                        Mutant.of(
                                Retention.class,
                                ".orElse(progress.handledPosition(listener))",
                                ".orElse(progress.head())")),
                new Mutation(
                        "the first listeners start at the head",
                        deletedUnhandled + "|" + outOfOrder,
                        Mutant.of(
                                Retention.class,
                                "? progress.start() : progress.head()",
                                "? progress.head() : progress.head()")));
    }
}
