package io.coordination.peerjob;

import io.coordination.ProcessId;
import io.coordination.peerjob.JobMessage.Kind;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * The job protocol of one process: its replica, and the sending, retrying and timing out of its proposals. A pure state
 * machine that is not thread-safe. Call {@link #tick} after each step.
 */
final class JobNode {

    /**
     * The maximum number of proposals in flight, so that a large number of jobs does not fill the send queues of the
     * links.
     */
    private static final int MAX_IN_FLIGHT = 64;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long RETRY_INTERVAL_NANOS = Duration.ofMillis(250).toNanos();
    private static final long POLL_INTERVAL_NANOS = Duration.ofMillis(50).toNanos();
    private static final long MIN_BACKOFF_NANOS = Duration.ofMillis(1).toNanos();

    /** A proposal with its timers. */
    private static final class Call {
        final Proposal proposal;
        long deadline;
        long retryAt = Long.MIN_VALUE;
        long sentAt;
        int requiredResponses;

        Call(Proposal proposal, long deadline) {
            this.proposal = proposal;
            this.deadline = deadline;
        }
    }

    /** The latest known incarnation of each voter. Each message carries them. */
    final Map<String, Long> incarnations = new HashMap<>();

    private final ProcessId self;
    private final BooleanSupplier canLock;
    private final BiConsumer<String, JobMessage> outbox;
    private final Replica replica = new Replica();
    private final Recovery recovery;
    private final Queue<Call> queuedCalls = new ArrayDeque<>();
    private final Map<Long, Call> callsByRound = new LinkedHashMap<>();
    private Voters voters;
    private long lastRound;
    private long lastCompletedAt = Long.MIN_VALUE;
    private boolean isInUse;

    JobNode(
            ProcessId self,
            Voters voters,
            Duration recoveryTimeout,
            BooleanSupplier canLock,
            BiConsumer<String, JobMessage> outbox) {
        this.self = self;
        this.voters = voters;
        this.canLock = canLock;
        this.outbox = outbox;
        this.recovery = new Recovery(self, voters.all(), recoveryTimeout, replica, outbox);
        recordIncarnation(self.nodeId(), self.incarnation());
    }

    /** Whether this process has received a call or a message. Until then, it sends nothing. */
    boolean isInUse() {
        return isInUse;
    }

    void updateVoters(Voters newVoters) {
        voters = newVoters;
    }

    void submit(Proposal proposal, long now) {
        isInUse = true;
        queuedCalls.add(new Call(proposal, now + TIMEOUT.toNanos()));
    }

    void onReceived(ProcessId from, JobWire.Bundle bundle, Moment now) {
        isInUse = true;
        bundle.incarnations().forEach(this::recordIncarnation);
        for (JobMessage message : bundle.messages()) {
            if (message.kind() == Kind.COPY) {
                outbox.accept(from.nodeId(), replica.createPage(message));
            } else if (message.kind().isRequest()) {
                // A sender with a different member list may mistake a worker for a voter
                if (recovery.isDone() && (voters.all().contains(self.nodeId()) || from.equals(self))) {
                    outbox.accept(from.nodeId(), replica.respond(message));
                }
            } else if (message.requester() == self.incarnation()) {
                onResponse(from, message, now);
            }
        }
    }

    private void recordIncarnation(String node, long incarnation) {
        if (voters.all().contains(node)) {
            incarnations.merge(node, incarnation, Math::max);
        }
    }

    private boolean isReplaced(ProcessId voter) {
        return voter.incarnation() < incarnations.getOrDefault(voter.nodeId(), 0L);
    }

    private void onResponse(ProcessId from, JobMessage response, Moment now) {
        if (response.kind() == Kind.PAGE) {
            recovery.onPage(from.nodeId(), response);
            return;
        }
        Call call = callsByRound.get(response.round());
        if (call == null || call.proposal.result.isDone()) {
            return;
        }
        if (call.proposal.onResponse(from, response, call.requiredResponses, this::isReplaced, now)) {
            callsByRound.remove(response.round());
            send(call, now.nanos());
        } else if (call.proposal.result.isDone()) {
            lastCompletedAt = now.nanos();
        } else if (call.proposal.isContested()) {
            call.retryAt = Math.min(call.retryAt, now.nanos() + computeBackoff(call, now.nanos()));
        }
    }

    /**
     * Returns a backoff of a few round trips. It grows with each attempt and differs between processes, so that one
     * writer succeeds.
     */
    private long computeBackoff(Call call, long now) {
        long roundTrip = Math.max(MIN_BACKOFF_NANOS, now - call.sentAt);
        long spread = roundTrip << Math.min(call.proposal.attempts() + 1, 6);
        long jitter = (self.hashCode() + now) * 0x9E3779B97F4A7C15L >>> 1;
        return 2 * roundTrip + jitter % Math.min(spread, RETRY_INTERVAL_NANOS);
    }

    /** Returns the time at which the next tick is due. */
    long tick(long now) {
        if (!isInUse) {
            return Alarm.NEVER;
        }
        long due = recovery.tick(voters, now);
        callsByRound.values().removeIf(call -> checkCompletedOrTimedOut(call, now));
        while (callsByRound.size() < MAX_IN_FLIGHT && !queuedCalls.isEmpty()) {
            Call call = queuedCalls.remove();
            // Time spent in the queue does not count as long as the voters are responding
            call.deadline = Math.max(call.deadline, lastCompletedAt + TIMEOUT.toNanos());
            if (!checkCompletedOrTimedOut(call, now)) {
                callsByRound.put(++lastRound, call);
            }
        }
        for (Long round : List.copyOf(callsByRound.keySet())) {
            Call call = callsByRound.get(round);
            if (call != null) {
                attemptIfDue(round, call, now);
                due = Math.min(due, Math.min(call.retryAt, call.deadline));
            }
        }
        return due;
    }

    private void attemptIfDue(long round, Call call, long now) {
        if (call.retryAt > now) {
            return;
        }
        // An instance that cannot acquire a job's lock would claim ticks that it cannot run
        if (voters.targets().size() < voters.requiredResponses() || !canLock.getAsBoolean()) {
            call.retryAt = now + POLL_INTERVAL_NANOS;
            return;
        }
        callsByRound.remove(round);
        call.proposal.begin();
        send(call, now);
    }

    private void send(Call call, long now) {
        JobMessage request = call.proposal.createRequest(self.incarnation(), ++lastRound);
        callsByRound.put(request.round(), call);
        call.requiredResponses = voters.requiredResponses();
        call.sentAt = now;
        call.retryAt = now + RETRY_INTERVAL_NANOS * call.proposal.attempts();
        voters.targets().forEach(voter -> outbox.accept(voter, request));
    }

    private boolean checkCompletedOrTimedOut(Call call, long now) {
        if (call.deadline <= now && !call.proposal.result.isDone()) {
            call.proposal.fail(
                    canLock.getAsBoolean()
                            ? voters.quorum() + " of the voters " + voters.all() + " must answer for the job \""
                                    + call.proposal.name + "\", but did not within " + TIMEOUT.toSeconds()
                                    + " s. Reachable: " + voters.reachable()
                                    + ". Check that the other voters are running."
                                    + " A voter that has just started responds once it has copied their jobs."
                            : "This instance cannot use jobs until it can acquire locks."
                                    + " After startup, wait for the other voters, or for"
                                    + " coordination.peers.grant to elapse.");
        }
        return call.proposal.result.isDone();
    }
}
