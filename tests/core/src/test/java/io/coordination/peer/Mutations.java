package io.coordination.peer;

import io.coordination.Mutant;
import io.coordination.peer.PeerWalkSetting.Feature;
import java.util.stream.Stream;

/**
 * Lists a {@link Mutation} for every rule of the protocol. Each one weakens a single rule and names the violation that
 * results.
 */
final class Mutations {

    private static final String TWO_HOLDERS = "two holders.*";
    private static final String TOKEN_NOT_INCREASING = "the token does not rise.*";
    private static final String ANY_SAFETY_VIOLATION =
            TWO_HOLDERS + "|" + TOKEN_NOT_INCREASING + "|.*does not exclude others.*";
    private static final String LIVENESS_VIOLATION = "an instance was not served.*";
    private static final PeerWalkSetting WAITING = PeerWalkSetting.WAITING;
    private static final PeerWalkSetting READING = PeerWalkSetting.READING;
    private static final PeerWalkSetting FRESH = PeerWalkSetting.FRESH;

    private static final PeerWalkSetting CHANGING_VOTERS = READING.with(Feature.ROLLOUTS);
    private static final PeerWalkSetting DRIFTING_CLOCKS =
            WAITING.with(Feature.DATA_DIRECTORIES).withExcessSkewTicks(20);
    private static final PeerWalkSetting RESTORED_SNAPSHOTS = READING.with(Feature.SNAPSHOTS);

    private Mutations() {}

    static Stream<Mutation> all() {
        return Stream.of(
                common(
                        "V1 the voter prefers the earlier ticket",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(
                                VoterRecord.class,
                                "void request(ProcessId from, Ask request, Moment now) {",
                                "$0 if (lease != null && lease.ticket().compareTo(request.ticket()) > 0) lease = null;")),
                common(
                        "V2 the exclusion is one tick short",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(VoterRecord.class, "exclusion(leaseNanos)", "$0 - PeerWalk.NANOS_PER_TICK")),
                common(
                        "V3 a pushed grant echoes a newer stamp",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(
                                VoterRecord.class,
                                "entry.stamp, entry.tokenBase",
                                "new Moment(entry.stamp.nanos() + PeerWalk.NANOS_PER_TICK, entry.stamp.micros() + PeerWalk.NANOS_PER_TICK / 1_000), entry.tokenBase")),
                common(
                        "V4 a FREE matches the owner only",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(VoterRecord.class, "lease.echo().nanos() < free.stamp().nanos()", "true")),
                common(
                        "V4 a yield matches the owner only",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(VoterRecord.class, "current.echo().nanos() < request.stamp().nanos()", "true")),
                common(
                        "V4 an older ASK lowers the echo",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(VoterRecord.class, "isOutdated(current, request.stamp())", "false")),
                common(
                        "V5 no floor",
                        TOKEN_NOT_INCREASING,
                        WAITING,
                        Mutant.of(VoterRecord.class, "return base <=", "return false && base <=")),
                rare(
                        "V6 an owner keeps what it gave back",
                        "",
                        WAITING,
                        Mutant.of(VoterRecord.class, "isFromNewTenure(lease, request)", "false")),
                common(
                        "V7 grants are never pushed to waiters",
                        LIVENESS_VIOLATION,
                        WAITING,
                        Mutant.of(
                                VoterRecord.class,
                                "void grantToNextWaiter(Moment now) {",
                                "$0 if (queue.size() != 1) return;")),
                common(
                        "V8 queued requesters are not notified",
                        LIVENESS_VIOLATION,
                        WAITING,
                        Mutant.of(VoterRecord.class, "!entry.notified", "false")),
                rare(
                        "V9 owners are not notified",
                        LIVENESS_VIOLATION,
                        WAITING,
                        Mutant.of(VoterRecord.class, "notifyOwner(from, request);", "")),
                rare(
                        "V10 a named successor is passed over",
                        "",
                        WAITING,
                        Mutant.of(VoterRecord.class, "free.next() != null", "false")),
                rare(
                        "V11 any length is granted",
                        ANY_SAFETY_VIOLATION,
                        WAITING.withOverlongTicks(2),
                        Mutant.of(Voter.class, "request.lease().toNanos() >", "false && $0")),
                rare(
                        "V12 floors are forgotten with their records",
                        TOKEN_NOT_INCREASING,
                        WAITING,
                        Mutant.of(Voter.class, "globalFloor, record.floor()", "globalFloor, 0")),
                rare(
                        "V13 bases above what is stored are granted",
                        TOKEN_NOT_INCREASING,
                        DRIFTING_CLOCKS,
                        Mutant.of(Voter.class, "request.base() > ceiling.stored()", "false")),
                common(
                        "R1 the quorum is one voter short",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(Claim.class, "group().quorum()", "$0 - 1")),
                common(
                        "R1 messages are counted instead of voters",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(
                                Claim.class,
                                "if (disowned || !isNewGrant(",
                                "for (Vote other : votes) if (isValidGrant(vote)) vote = other; $0")),
                rare(
                        "R1 bases are mixed",
                        TOKEN_NOT_INCREASING,
                        WAITING,
                        Mutant.of(Claim.class, "candidate.tokenBase == vote.tokenBase", "true")),
                common(
                        "R2 the lease counts from the receipt",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(Claim.class, "extendValidity(quorumStamp)", "extendValidity(now)")
                                .and(
                                        Claim.class,
                                        "quorumStamp(candidate) : null;",
                                        "$0 if (quorumStamp != null) quorumStamp = now;")),
                common(
                        "R2 the lease counts from the last ASK",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(
                                Claim.class,
                                "requestStamps.get(quorum() - 1)",
                                "new Moment(requests.lastStamp, $0.micros() + (requests.lastStamp - $0.nanos()) / 1_000)")),
                common(
                        "R3 grants from before its FREE count",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(Claim.class, "requestStamp.nanos() > lastReleaseStamp", "true")
                                .and(
                                        Claim.class,
                                        "isNewGrant(Vote vote, long incarnation, Grant grant) {",
                                        "$0 if (true) return vote.grantedFrom == null || vote.grantedFrom.nanos() < grant.echo().nanos();")),
                common(
                        "R3 grants from before its yield count",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(Claim.class, "requestStamp.nanos() >= vote.yieldedAt", "true")
                                .and(
                                        Claim.class,
                                        "isNewGrant(Vote vote, long incarnation, Grant grant) {",
                                        "$0 if (true) return grant.echo().nanos() > lastReleaseStamp;")),
                common(
                        "R4 a late response revives the lease",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(Claim.class, "now.nanosSince(validFrom) >= validityNanos()", "false")),
                common(
                        "R4 the deadline uses a late timer",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(Claim.class, "times().margin()", "$0 + PeerWalk.NANOS_PER_TICK")),
                common(
                        "R5 FREE is sent before the holder stops",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(
                                Claim.class,
                                "RenewAnswer> response, Moment now) {",
                                "$0 for (Vote vote : votes) requests.send(vote.voter, new Free(resource, requests.nextStamp(now), null)); if (true) return;")),
                common(
                        "R6 a holder yields too",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(
                                Claim.class,
                                "vote.hasOtherWaiters = true;",
                                "$0 requests.send(vote.voter, new Ask(resource, requests.nextStamp(now), ticket, tokenBase, Duration.ofNanos(leaseNanos), false, true));")),
                common(
                        "R7 a base is reused",
                        LIVENESS_VIOLATION,
                        WAITING,
                        Mutant.of(
                                Claim.class, "long nextTokenBase(Moment now) {", "$0 if (true) return 1_000_000_001;")),
                common(
                        "R8 a request is never retried",
                        LIVENESS_VIOLATION,
                        WAITING,
                        Mutant.of(Claim.class, "retry(now);", "")),
                common(
                        "I1 a restarted process reuses its incarnation",
                        ANY_SAFETY_VIOLATION,
                        WAITING.with(Feature.REUSED_INCARNATIONS),
                        Mutant.NONE),
                rare(
                        "I3 groups that differ talk to each other",
                        ANY_SAFETY_VIOLATION,
                        CHANGING_VOTERS,
                        Mutant.of(PeerNode.class, "envelope.fingerprint() != fingerprint", "false")),
                rare(
                        "C1 two voters change at once",
                        ANY_SAFETY_VIOLATION,
                        CHANGING_VOTERS.with(Feature.DOUBLE_VOTER_CHANGES),
                        Mutant.NONE),
                rare(
                        "C2 a changed list is read from",
                        ANY_SAFETY_VIOLATION,
                        CHANGING_VOTERS,
                        Mutant.of(Recovery.class, "return Mode.WAIT;", "return Mode.READ_OR_WAIT;")),
                rare(
                        "C3 the next change begins too soon",
                        ANY_SAFETY_VIOLATION,
                        CHANGING_VOTERS.with(Feature.OVERLAPPING_ROLLOUTS),
                        Mutant.NONE),
                rare(
                        "S1 a restarted voter votes immediately",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(Recovery.class, "return recovered;", "return true;")),
                common(
                        "S8 a suspended machine continues without recovery",
                        ANY_SAFETY_VIOLATION,
                        RESTORED_SNAPSHOTS,
                        Mutant.of(PeerNode.class, "drift - elapsed / 50 <=", "true || $0")),
                rare(
                        "S5 a tick less of quarantine",
                        ANY_SAFETY_VIOLATION,
                        WAITING,
                        Mutant.of(Recovery.class, "+ context.times().quarantine()", "$0 - PeerWalk.NANOS_PER_TICK")
                                .and(
                                        Recovery.class,
                                        ">= context.times().quarantine()",
                                        "$0 - PeerWalk.NANOS_PER_TICK")),
                rare(
                        "S7 the floor is not the wall clock",
                        TOKEN_NOT_INCREASING,
                        WAITING,
                        Mutant.of(Recovery.class, "floor = now.micros()", "floor = Long.MIN_VALUE")),
                rare(
                        "S7 less than the difference of clocks",
                        TOKEN_NOT_INCREASING,
                        WAITING.withLeaseTicks(2).withClockTicks(6),
                        Mutant.of(
                                PeerTimes.class,
                                "Math.max(exclusion(longestGrant), clockDifference)",
                                "exclusion(longestGrant)")),
                rare(
                        "S3 one answer less",
                        ANY_SAFETY_VIOLATION,
                        READING,
                        Mutant.of(Recovery.class, "blockingMinoritySize()", "$0 - 1")),
                rare(
                        "S4 leases are not adopted",
                        ANY_SAFETY_VIOLATION,
                        READING,
                        Mutant.of(Voter.class, "until > now.nanos()", "$0 && false")),
                rare(
                        "S3 answers are not checked against each other",
                        ANY_SAFETY_VIOLATION,
                        READING.withVoters(5),
                        Mutant.of(Recovery.class, "isSuperseded(entry.getKey(), entry.getValue())", "$0 && false")),
                rare(
                        "S4 incarnations are not adopted",
                        ANY_SAFETY_VIOLATION,
                        READING.withVoters(5),
                        Mutant.of(
                                Recovery.class,
                                "context.knownIncarnations().record(response.standing.incarnations());",
                                "")),
                rare(
                        "S4 floors are not adopted",
                        TOKEN_NOT_INCREASING,
                        READING,
                        Mutant.of(Recovery.class, "return floor;", "return Long.MIN_VALUE;")),
                rare(
                        "S4 the base of an adopted lease is trusted",
                        TOKEN_NOT_INCREASING,
                        READING,
                        Mutant.of(VoterRecord.class, "request.base() == current.base()", "$0 || !current.isBaseKnown()")
                                .and(Recovery.class, "floor = now.micros()", "floor = Long.MIN_VALUE")),
                rare(
                        "S4 one of two differing owners is adopted",
                        ANY_SAFETY_VIOLATION,
                        READING,
                        Mutant.of(
                                VoterRecord.class,
                                "isSameOwner ? adopted.owner() : null",
                                "adopted.owner() == null ? known.owner() : adopted.owner()")),
                rare(
                        "GRANT without the incarnations it knows",
                        ANY_SAFETY_VIOLATION,
                        READING,
                        Mutant.of(Incarnations.class, "return snapshot;", "return Map.of();")),
                rare(
                        "S2 the incarnation of the reader is not noted",
                        ANY_SAFETY_VIOLATION,
                        READING,
                        Mutant.of(
                                Voter.class,
                                "context.knownIncarnations().record(from.nodeId(), from.incarnation());",
                                "")),
                rare(
                        "S2 recovering voters answer like others",
                        ANY_SAFETY_VIOLATION,
                        READING,
                        Mutant.of(Recovery.class, "!response.recovering", "true")),
                rare(
                        "S6 with workers that may hold",
                        ANY_SAFETY_VIOLATION,
                        FRESH.withWorkers(2),
                        Mutant.of(Recovery.class, "context.group().workersMayAsk()", "false")),
                rare(
                        "S6 a majority instead of all",
                        ANY_SAFETY_VIOLATION,
                        FRESH,
                        Mutant.of(Recovery.class, "context.group().voters().size() - 1", "1")),
                rare(
                        "S6 the vector is not compared",
                        ANY_SAFETY_VIOLATION,
                        FRESH,
                        Mutant.of(Recovery.class, "response.coldVector.equals(incarnationVector)", "($0 || true)")),
                rare(
                        "S6 without the wait for clocks",
                        TOKEN_NOT_INCREASING,
                        FRESH,
                        Mutant.of(Recovery.class, "context.times().clockDifference()", "0")),
                rare(
                        "R10 a process asks while its own voter recovers",
                        ANY_SAFETY_VIOLATION,
                        FRESH,
                        Mutant.of(PeerNode.class, "return isRecovered() ? null", "return true ? null")));
    }

    static Mutation named(String rule) {
        return all().filter(mutation -> mutation.rule().equals(rule))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No mutation is named " + rule));
    }

    private static Mutation common(String rule, String expected, PeerWalkSetting setting, Mutant mutant) {
        return new Mutation(rule, expected, false, setting, mutant);
    }

    private static Mutation rare(String rule, String expected, PeerWalkSetting setting, Mutant mutant) {
        return new Mutation(rule, expected, true, setting, mutant);
    }
}
