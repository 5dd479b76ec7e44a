package io.coordination.peerjob;

import io.coordination.ProcessId;
import io.coordination.job.JobStore.Change;
import io.coordination.peerjob.JobMessage.Kind;
import io.coordination.time.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A Paxos proposer for one read or compare-and-set of one job. Each attempt starts with a read, which does not
 * interfere with other writers and is sufficient if a majority agrees and there is nothing to write. Otherwise, the
 * proposer prepares a ballot and asks the voters to accept the latest content, including its change if the version
 * matches. A pure state machine that is not thread-safe.
 */
final class Proposal {

    /** The job as stored by a majority, and whether the change was written. */
    record Result(StoredJob job, boolean isWritten) {}

    final String name;
    final CompletableFuture<Result> result = new CompletableFuture<>();

    private final Kind readKind;
    private final @Nullable Change change;
    private final Map<ProcessId, StoredJob> responses = new HashMap<>();

    /** The ballots with which the change was sent. */
    private final List<Long> triedBallots = new ArrayList<>();

    private Kind phase;
    private StoredJob sentJob;
    private int attempts;
    private boolean isContested;

    Proposal(String name, Kind readKind, @Nullable Change change) {
        this.name = name;
        this.readKind = readKind;
        this.change = change;
        this.phase = readKind;
        this.sentJob = StoredJob.absent(name);
    }

    /** Begins an attempt. */
    void begin() {
        attempts++;
        enterPhase(readKind, StoredJob.absent(name));
    }

    JobMessage createRequest(long requester, long round) {
        return new JobMessage(phase, requester, round, List.of(sentJob));
    }

    int attempts() {
        return attempts;
    }

    /** Whether the current request has conflicted with another writer. Further responses may still complete it. */
    boolean isContested() {
        return isContested;
    }

    /**
     * Processes a response to the current request, and returns whether another request must be sent.
     *
     * @param isReplaced tests whether a voter has restarted and may have forgotten its response
     */
    boolean onResponse(
            ProcessId from, JobMessage response, int requiredResponses, Predicate<ProcessId> isReplaced, Moment now) {
        if (response.kind() == Kind.FULL) {
            fail("A voter keeps " + Replica.MAX_JOBS + " jobs, and has refused the job \"" + name
                    + "\". Job names must not change often. To discard removed jobs, stop all voters at the same"
                    + " time.");
        } else if (response.kind() == Kind.NO) {
            isContested = true;
        } else {
            responses.put(from, response.job());
        }
        responses.keySet().removeIf(isReplaced);
        if (responses.size() < requiredResponses) {
            return false;
        }
        StoredJob latest = responses.values().stream().reduce(StoredJob::merge).orElseThrow();
        if (phase == Kind.ACCEPT) {
            complete(sentJob);
            return false;
        }
        return phase == Kind.PREPARE ? propose(latest) : prepareIfNeeded(latest, requiredResponses, now);
    }

    private boolean prepareIfNeeded(StoredJob latest, int requiredResponses, Moment now) {
        // A voter with a higher promise may only have copied this content, and another writer may be replacing it
        long agreeingCount = responses.values().stream()
                .filter(job -> job.accepted() == latest.accepted() && job.promised() == job.accepted())
                .count();
        boolean isChosen = agreeingCount >= requiredResponses
                && triedBallots.stream().allMatch(ballot -> ballot <= latest.accepted());
        if (isChosen && !hasExpectedVersion(latest)) {
            complete(latest);
            return false;
        }
        if (!isChosen && attempts == 1) {
            // Another writer is probably about to finish
            isContested = true;
            return false;
        }
        // Ballots follow the clock, so that the later content wins after voters have lost their state
        enterPhase(Kind.PREPARE, StoredJob.absent(name).withPromise(Math.max(latest.promised() + 1, now.micros())));
        return true;
    }

    private boolean propose(StoredJob latest) {
        long ballot = sentJob.promised();
        if (change != null && hasExpectedVersion(latest)) {
            triedBallots.add(ballot);
            enterPhase(Kind.ACCEPT, latest.withChange(change, ballot));
        } else {
            enterPhase(Kind.ACCEPT, latest.withBallot(ballot));
        }
        return true;
    }

    private boolean hasExpectedVersion(StoredJob job) {
        return change != null && job.row().version() == change.expected();
    }

    private void enterPhase(Kind next, StoredJob content) {
        phase = next;
        sentJob = content;
        responses.clear();
        isContested = false;
    }

    private void complete(StoredJob chosen) {
        List<Long> writes = chosen.writes();
        boolean isWritten = writes.stream().anyMatch(triedBallots::contains);
        boolean mayBeForgotten = !triedBallots.isEmpty()
                && writes.size() == StoredJob.MAX_WRITES
                && writes.getLast() > triedBallots.get(0);
        if (!isWritten && mayBeForgotten) {
            fail("The job \"" + name
                    + "\" has changed too often to determine whether a change was written. Read it again.");
        } else {
            result.complete(new Result(chosen, isWritten));
        }
    }

    void fail(String message) {
        result.completeExceptionally(new IllegalStateException(message));
    }
}
