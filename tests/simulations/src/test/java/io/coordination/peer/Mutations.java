package io.coordination.peer;

import io.coordination.Mutant;
import io.coordination.peer.PeerWalkSetting.Feature;
import java.util.stream.Stream;

/** Every rule of the protocol, weakened one at a time, with the violation that results. */
final class Mutations {

    private static final String TWO_HOLDERS = "two holders.*";
    private static final String TOKEN = "the token does not rise.*";
    private static final String EITHER = TWO_HOLDERS + "|" + TOKEN + "|.*does not exclude others.*";
    private static final String STUCK = "an instance was not served.*";
    private static final PeerWalkSetting WAITING = PeerWalkSetting.WAITING;
    private static final PeerWalkSetting READING = PeerWalkSetting.READING;
    private static final PeerWalkSetting FRESH = PeerWalkSetting.FRESH;

    private static final PeerWalkSetting CHANGING = READING.with(Feature.ROLLOUTS);
    private static final PeerWalkSetting DRIFTING_CLOCKS =
            WAITING.with(Feature.DATA_DIRECTORIES).withExcessSkewTicks(20);
    private static final PeerWalkSetting RESTORED_SNAPSHOTS = READING.with(Feature.SNAPSHOTS);

    private Mutations() {}

    static Stream<Mutation> all() {
        return Stream.of(
                common(
                        "V1 the voter prefers the earlier ticket",
                        EITHER,
                        WAITING,
                        Mutant.of(
                                VoterRecord.class,
                                "void request(ProcessId from, Ask request, Moment now) {",
                                "$0 if (lease != null && lease.ticket().compareTo(request.ticket()) > 0) lease = null;")),
                common(
                        "V2 the exclusion is one tick short",
                        EITHER,
                        WAITING,
                        Mutant.of(VoterRecord.class, "exclusion(leaseNanos)", "$0 - PeerWalk.TICK")),
                common(
                        "V3 a pushed grant echoes a newer stamp",
                        EITHER,
                        WAITING,
                        Mutant.of(
                                VoterRecord.class,
                                "entry.stamp, entry.base",
                                "new Moment(entry.stamp.nanos() + PeerWalk.TICK, entry.stamp.micros() + PeerWalk.TICK / 1_000), entry.base")),
                common(
                        "V4 a FREE matches the owner only",
                        EITHER,
                        WAITING,
                        Mutant.of(VoterRecord.class, "lease.echo().nanos() < free.stamp().nanos()", "true")),
                common(
                        "V4 a yield matches the owner only",
                        EITHER,
                        WAITING,
                        Mutant.of(VoterRecord.class, "current.echo().nanos() < request.stamp().nanos()", "true")),
                common(
                        "V4 an older ASK lowers the echo",
                        EITHER,
                        WAITING,
                        Mutant.of(VoterRecord.class, "isOutdated(current, request.stamp())", "false")),
                common(
                        "V5 no floor",
                        TOKEN,
                        WAITING,
                        Mutant.of(VoterRecord.class, "return base <=", "return false && base <=")),
                rare(
                        "V6 an owner keeps what it gave back",
                        "",
                        WAITING,
                        Mutant.of(VoterRecord.class, "endsPreviousTenure(lease, request)", "false")),
                common(
                        "V7 nothing is pushed",
                        STUCK,
                        WAITING,
                        Mutant.of(VoterRecord.class, "void serve(Moment now) {", "$0 if (queue.size() != 1) return;")),
                common(
                        "V8 queued requesters are not notified",
                        STUCK,
                        WAITING,
                        Mutant.of(VoterRecord.class, "!entry.notified", "false")),
                rare(
                        "V9 owners are not notified",
                        STUCK,
                        WAITING,
                        Mutant.of(VoterRecord.class, "notifyOwner(from, request);", "")),
                rare(
                        "V10 a named successor is passed over",
                        "",
                        WAITING,
                        Mutant.of(VoterRecord.class, "free.next() != null", "false")),
                rare(
                        "V11 any length is granted",
                        EITHER,
                        WAITING.withOverlongTicks(2),
                        Mutant.of(Voter.class, "request.lease().toNanos() >", "false && $0")),
                rare(
                        "V12 floors are forgotten with their records",
                        TOKEN,
                        WAITING,
                        Mutant.of(Voter.class, "globalFloor, record.floor()", "globalFloor, 0")),
                rare(
                        "V13 bases above what is stored are granted",
                        TOKEN,
                        DRIFTING_CLOCKS,
                        Mutant.of(Voter.class, "request.base() > ceiling.stored()", "false")),
                common(
                        "R1 the quorum is one voter short",
                        EITHER,
                        WAITING,
                        Mutant.of(Claim.class, "group().quorum()", "$0 - 1")),
                common(
                        "R1 messages are counted instead of voters",
                        EITHER,
                        WAITING,
                        Mutant.of(
                                Claim.class,
                                "if (disowned || !isNewGrant(",
                                "for (Vote other : votes) if (isValidGrant(vote)) vote = other; $0")),
                rare(
                        "R1 bases are mixed",
                        TOKEN,
                        WAITING,
                        Mutant.of(Claim.class, "candidate.base == vote.base", "true")),
                common(
                        "R2 the lease counts from the receipt",
                        EITHER,
                        WAITING,
                        Mutant.of(Claim.class, "extend(quorumStamp)", "extend(now)")
                                .and(
                                        Claim.class,
                                        "quorumStamp(candidate) : null;",
                                        "$0 if (quorumStamp != null) quorumStamp = now;")),
                common(
                        "R2 the lease counts from the last ASK",
                        EITHER,
                        WAITING,
                        Mutant.of(
                                Claim.class,
                                "echoes.get(quorum() - 1)",
                                "new Moment(requests.lastStamp, $0.micros() + (requests.lastStamp - $0.nanos()) / 1_000)")),
                common(
                        "R3 grants from before its FREE count",
                        EITHER,
                        WAITING,
                        Mutant.of(Claim.class, "echo.nanos() > freeMark", "true")
                                .and(
                                        Claim.class,
                                        "isNewGrant(Vote vote, long incarnation, Grant grant) {",
                                        "$0 if (true) return vote.echo == null || vote.echo.nanos() < grant.echo().nanos();")),
                common(
                        "R3 grants from before its yield count",
                        EITHER,
                        WAITING,
                        Mutant.of(Claim.class, "echo.nanos() >= vote.yieldMark", "true")
                                .and(
                                        Claim.class,
                                        "isNewGrant(Vote vote, long incarnation, Grant grant) {",
                                        "$0 if (true) return grant.echo().nanos() > freeMark;")),
                common(
                        "R4 a late response revives the lease",
                        EITHER,
                        WAITING,
                        Mutant.of(Claim.class, "now.nanosSince(validFrom) >= validity()", "false")),
                common(
                        "R4 the deadline uses a late timer",
                        EITHER,
                        WAITING,
                        Mutant.of(Claim.class, "times().margin()", "$0 + PeerWalk.TICK")),
                common(
                        "R5 FREE is sent before the holder stops",
                        EITHER,
                        WAITING,
                        Mutant.of(
                                Claim.class,
                                "RenewAnswer> answer, Moment now) {",
                                "$0 for (Vote vote : votes) requests.send(vote.voter, new Free(resource, requests.stamp(now), null)); if (true) return;")),
                common(
                        "R6 a holder yields too",
                        EITHER,
                        WAITING,
                        Mutant.of(
                                Claim.class,
                                "vote.othersWait = true;",
                                "$0 requests.send(vote.voter, new Ask(resource, requests.stamp(now), ticket, base, Duration.ofNanos(lease), false, true));")),
                common(
                        "R7 a base is reused",
                        STUCK,
                        WAITING,
                        Mutant.of(Claim.class, "long freshBase(Moment now) {", "$0 if (true) return 1_000_000_001;")),
                common("R8 a request is never retried", STUCK, WAITING, Mutant.of(Claim.class, "retry(now);", "")),
                common(
                        "I1 a restarted process reuses its incarnation",
                        EITHER,
                        WAITING.with(Feature.REUSED_INCARNATIONS),
                        Mutant.NONE),
                rare(
                        "I3 groups that differ talk to each other",
                        EITHER,
                        CHANGING,
                        Mutant.of(PeerNode.class, "envelope.fingerprint() != fingerprint", "false")),
                rare("C1 two voters change at once", EITHER, CHANGING.with(Feature.DOUBLE_VOTER_CHANGES), Mutant.NONE),
                rare(
                        "C2 a changed list is read from",
                        EITHER,
                        CHANGING,
                        Mutant.of(Recovery.class, "return Mode.WAIT;", "return Mode.READ_OR_WAIT;")),
                rare(
                        "C3 the next change begins too soon",
                        EITHER,
                        CHANGING.with(Feature.OVERLAPPING_ROLLOUTS),
                        Mutant.NONE),
                rare(
                        "S1 a restarted voter votes immediately",
                        EITHER,
                        WAITING,
                        Mutant.of(Recovery.class, "return recovered;", "return true;")),
                common(
                        "S8 a suspended machine continues without recovery",
                        EITHER,
                        RESTORED_SNAPSHOTS,
                        Mutant.of(PeerNode.class, "drift - elapsed / 50 <=", "true || $0")),
                rare(
                        "S5 a tick less of quarantine",
                        EITHER,
                        WAITING,
                        Mutant.of(Recovery.class, "+ membership.times().quarantine()", "$0 - PeerWalk.TICK")
                                .and(Recovery.class, ">= membership.times().quarantine()", "$0 - PeerWalk.TICK")),
                rare(
                        "S7 the floor is not the wall clock",
                        TOKEN,
                        WAITING,
                        Mutant.of(Recovery.class, "floor = now.micros()", "floor = Long.MIN_VALUE")),
                rare(
                        "S7 less than the difference of clocks",
                        TOKEN,
                        WAITING.withLeaseTicks(2).withClockTicks(6),
                        Mutant.of(
                                PeerTimes.class,
                                "Math.max(exclusion(longestGrant), clockDifference)",
                                "exclusion(longestGrant)")),
                rare("S3 one answer less", EITHER, READING, Mutant.of(Recovery.class, "blockingSize()", "$0 - 1")),
                rare(
                        "S4 leases are not adopted",
                        EITHER,
                        READING,
                        Mutant.of(Voter.class, "until > now.nanos()", "$0 && false")),
                rare(
                        "S3 answers are not checked against each other",
                        EITHER,
                        READING.withVoters(5),
                        Mutant.of(Recovery.class, "isSuperseded(entry.getKey(), entry.getValue())", "$0 && false")),
                rare(
                        "S4 incarnations are not adopted",
                        EITHER,
                        READING.withVoters(5),
                        Mutant.of(Recovery.class, "membership.known().learn(response.standing.incarnations());", "")),
                rare(
                        "S4 floors are not adopted",
                        TOKEN,
                        READING,
                        Mutant.of(Recovery.class, "return floor;", "return Long.MIN_VALUE;")),
                rare(
                        "S4 the base of an adopted lease is trusted",
                        TOKEN,
                        READING,
                        Mutant.of(VoterRecord.class, "request.base() == current.base()", "$0 || !current.isBaseKnown()")
                                .and(Recovery.class, "floor = now.micros()", "floor = Long.MIN_VALUE")),
                rare(
                        "S4 one of two differing owners is adopted",
                        EITHER,
                        READING,
                        Mutant.of(
                                VoterRecord.class,
                                "same ? adopted.owner() : null",
                                "adopted.owner() == null ? known.owner() : adopted.owner()")),
                rare(
                        "GRANT without the incarnations it knows",
                        EITHER,
                        READING,
                        Mutant.of(Incarnations.class, "return snapshot;", "return Map.of();")),
                rare(
                        "S2 the incarnation of the reader is not noted",
                        EITHER,
                        READING,
                        Mutant.of(Voter.class, "membership.known().learn(from.nodeId(), from.incarnation());", "")),
                rare(
                        "S2 recovering voters answer like others",
                        EITHER,
                        READING,
                        Mutant.of(Recovery.class, "!response.recovering", "true")),
                rare(
                        "S6 with workers that may hold",
                        EITHER,
                        FRESH.withWorkers(2),
                        Mutant.of(Recovery.class, "membership.group().workersMayAsk()", "false")),
                rare(
                        "S6 a majority instead of all",
                        EITHER,
                        FRESH,
                        Mutant.of(Recovery.class, "membership.group().voters().size() - 1", "1")),
                rare(
                        "S6 the vector is not compared",
                        EITHER,
                        FRESH,
                        Mutant.of(Recovery.class, "response.coldVector.equals(vector)", "($0 || true)")),
                rare(
                        "S6 without the wait for clocks",
                        TOKEN,
                        FRESH,
                        Mutant.of(Recovery.class, "membership.times().clockDifference()", "0")),
                rare(
                        "R10 a process asks while its own voter recovers",
                        EITHER,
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
