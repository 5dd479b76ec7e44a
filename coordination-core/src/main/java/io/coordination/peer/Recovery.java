package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.peer.PeerMessage.KnownLease;
import io.coordination.peer.PeerMessage.Read;
import io.coordination.peer.PeerMessage.Standing;
import io.coordination.peer.PeerMessage.State;
import io.coordination.time.Moment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Recovers a voter that has lost its state, so that it can vote again. There are three ways: the voter reads its
 * possible earlier grants from enough other voters, it waits until those grants have expired, or, if allowed, it
 * detects that all voters are restarting (a cold start).
 */
final class Recovery {

    /** The ways in which a voter that has lost its state may recover. */
    enum Mode {
        /** By reading the state of other voters, or by waiting until all earlier grants have expired. */
        READ_OR_WAIT,
        /** By waiting only. The list of voters has changed, and the voters of the former list are not queried. */
        WAIT,
        /**
         * By reading or waiting as in {@link #READ_OR_WAIT}, or by a cold start of all voters, which requires that none
         * of their processes has survived.
         */
        FRESH
    }

    final PeerContext context;
    private final Mode mode;
    private final Moment startedAt;

    private final Map<String, VoterResponse> responses = new TreeMap<>();
    private boolean recovered;
    private @Nullable Map<String, Long> coldVector;
    private long attempt;
    private long nextReadAt;

    Recovery(PeerContext context, Mode mode, Moment now) {
        this.context = context;
        this.mode = mode;
        this.startedAt = now;
        this.nextReadAt = now.nanos();
        context.knownIncarnations().record(context.node(), context.self().incarnation());
    }

    void onState(ProcessId from, State state, Moment now) {
        if (!context.group().isVoter(from.nodeId())
                || from.nodeId().equals(context.node())
                || state.attempt() != attempt) {
            return;
        }
        VoterResponse response = responses.get(from.nodeId());
        if (response == null || response.incarnation != from.incarnation() || response.attempt != state.attempt()) {
            response = new VoterResponse(from.incarnation(), state);
            responses.put(from.nodeId(), response);
        }
        response.add(state, now);
        finishIfPossible(now);
    }

    void tick(Moment now) {
        finishIfPossible(now);
        if (!recovered && nextReadAt <= now.nanos() && mode != Mode.WAIT) {
            nextReadAt = now.nanos() + context.times().retry();
            attempt++;
            for (String voter : context.group().voters()) {
                if (!voter.equals(context.node())) {
                    context.outbox().sendRequest(voter, new Read(attempt));
                }
            }
        }
    }

    boolean isRecovered() {
        return recovered;
    }

    long nextDeadline() {
        long quarantineEnd = startedAt.nanos() + context.times().quarantine();
        return mode == Mode.WAIT ? quarantineEnd : Math.min(quarantineEnd, nextReadAt);
    }

    @Nullable
    Map<String, Long> coldVector() {
        return coldVector;
    }

    /** Returns the highest fencing token base that may have been granted before the state was lost. */
    long floor(Moment now) {
        // After waiting, a voter relies on the clocks: no token base that it has forgotten is above its wall clock time
        long floor = now.micros();
        for (VoterResponse response : findAdoptableResponses()) {
            floor = Math.max(floor, response.standing.floor());
        }
        return floor;
    }

    void adopt(ObjLongConsumer<KnownLease> leaseConsumer) {
        for (VoterResponse response : findAdoptableResponses()) {
            context.knownIncarnations().record(response.standing.incarnations());
            response.leases.forEach((known, until) -> leaseConsumer.accept(known, until));
        }
    }

    // ---- rules

    /**
     * Returns the mode to use after the voter list has changed. The new voters do not know what the former voters have
     * granted, so they must wait.
     */
    static Mode modeAfterVoterChange() {
        return Mode.WAIT;
    }

    /**
     * Returns whether another response shows that the sender has since restarted. Its response may then lack what its
     * new process knows.
     */
    boolean isSuperseded(String node, VoterResponse response) {
        return responses.values().stream()
                .anyMatch(other ->
                        other.standing.incarnations().getOrDefault(node, Long.MIN_VALUE) > response.incarnation);
    }

    /**
     * Returns whether this voter has observed that all voters have restarted, and no other instance can hold a lease.
     */
    boolean isColdStart(Moment now) {
        // Workers may hold leases that no voter remembers. A token base from a clock that runs ahead may be above this
        // clock's time.
        if (mode != Mode.FRESH
                || context.group().workersMayAsk()
                || now.nanos() - startedAt.nanos() < context.times().clockDifference()
                || responses.size() < context.group().voters().size() - 1) {
            return false;
        }
        Map<String, Long> incarnationVector = incarnationVector();
        return responses.values().stream()
                .allMatch(response -> response.isComplete()
                        && (response.recovering
                                || response.coldVector != null && response.coldVector.equals(incarnationVector)));
    }

    // ---- steps

    private void finishIfPossible(Moment now) {
        if (recovered) {
            return;
        }
        responses.entrySet().removeIf(entry -> isSuperseded(entry.getKey(), entry.getValue()));
        // Any set of this many voters overlaps every quorum that this voter was part of
        if (mode != Mode.WAIT
                && findAdoptableResponses().size() >= context.group().blockingMinoritySize()) {
            recovered = true;
        } else if (isColdStart(now)) {
            recovered = true;
            coldVector = incarnationVector();
        } else if (now.nanos() - startedAt.nanos() >= context.times().quarantine()) {
            recovered = true;
        }
    }

    private List<VoterResponse> findAdoptableResponses() {
        return responses.values().stream()
                .filter(response -> response.isComplete() && !response.recovering)
                .toList();
    }

    private Map<String, Long> incarnationVector() {
        Map<String, Long> incarnationVector = new TreeMap<>();
        incarnationVector.put(context.node(), context.self().incarnation());
        responses.forEach((node, response) -> incarnationVector.put(node, response.incarnation));
        return incarnationVector;
    }

    /** The response of one other voter, which may still be incomplete. */
    static final class VoterResponse {

        final long incarnation;
        final long attempt;
        final boolean recovering;
        final Standing standing;
        final @Nullable Map<String, Long> coldVector;

        /** The leases, each with its expiry on this process's monotonic clock. */
        final Map<KnownLease, Long> leases = new LinkedHashMap<>();

        private final boolean[] receivedParts;
        private int missingPartCount;

        VoterResponse(long incarnation, State state) {
            this.incarnation = incarnation;
            this.attempt = state.attempt();
            this.recovering = state.recovering();
            this.standing = state.standing();
            this.coldVector = state.coldVector();
            this.receivedParts = new boolean[state.parts()];
            this.missingPartCount = state.parts();
        }

        void add(State state, Moment now) {
            if (state.part() < 0 || state.part() >= receivedParts.length || receivedParts[state.part()]) {
                return;
            }
            receivedParts[state.part()] = true;
            missingPartCount--;
            state.leases()
                    .forEach(lease ->
                            leases.put(lease, now.nanos() + lease.remaining().toNanos()));
        }

        boolean isComplete() {
            return missingPartCount == 0;
        }
    }
}
