package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.peer.PeerMessage.KnownLease;
import io.coordination.peer.PeerWalkSetting.Feature;
import io.coordination.time.HybridClock;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A random walk (a seeded, randomized simulation) that interleaves all events that can affect one resource between
 * peers: requests, releases, renewals, crashes with loss of state, and messages that are reordered, duplicated, delayed
 * or lost. The seed determines the entire walk. A tick is one millisecond, and leases last only two or three ticks, so
 * that all kinds of events overlap.
 *
 * <p>In a peer trace, {@code b/2} is the second process of the instance {@code b}. Read from the end: find the grants
 * of both holders, then the first voter whose vote both holders counted.
 */
final class PeerWalk {

    static final long NANOS_PER_TICK = 1_000_000;

    private static final long MICROS_PER_TICK = 1_000;

    /** Larger than the number of fencing token bases that are issued in one tick. */
    private static final long MAX_CLOCK_LEAD_MICROS = 200;

    private static final Resource SEAT = Resource.named("seat");
    private static final int MAX_MESSAGES = 60;

    /**
     * The maximum number of messages delivered per tick once the faults have stopped. Further messages are delivered in
     * the next tick.
     */
    private static final int MAX_MESSAGES_PER_TICK = 200;

    private final SplittableRandom random;
    private final PeerWalkSetting setting;
    private final PeerTimes times;
    private final Map<String, Integer> counts;
    private final @Nullable StringBuilder trace;
    private final List<Member> members = new ArrayList<>();
    private final List<Envelope> messages = new ArrayList<>();
    private final int[] activeMemberIndexes;
    private final int timeWeight;
    private final int crashWeight;
    private final int newestWeight;
    private final int lossOneIn;
    private final int rolloutWeight;

    /** The list of voters that all instances will eventually have. */
    private List<String> voters;

    private long tick = 1_000_000;
    private long lastToken;
    private boolean faultsStopped;

    PeerWalk(long seed, PeerWalkSetting setting, Map<String, Integer> counts, boolean traced) {
        this.random = new SplittableRandom(seed);
        this.setting = setting;
        this.times = setting.times();
        this.voters = setting.group().voters();
        this.counts = counts;
        this.trace = traced ? new StringBuilder() : null;
        for (String node : setting.nodes()) {
            members.add(new Member(node, random.nextInt(1_000) * NANOS_PER_TICK, skewMicros()));
        }
        // Randomize the event weights for each walk, because uniform weights find fewer violations.
        this.activeMemberIndexes = new int[2 + random.nextInt(2)];
        for (int i = 0; i < activeMemberIndexes.length; i++) {
            activeMemberIndexes[i] = random.nextInt(members.size());
        }
        this.timeWeight = 20 + random.nextInt(120);
        this.crashWeight = random.nextInt(25);
        this.newestWeight = random.nextInt(9);
        this.lossOneIn = 10 + random.nextInt(100);
        this.rolloutWeight = setting.has(Feature.ROLLOUTS) ? 5 + random.nextInt(40) : 0;
    }

    /**
     * Returns a random clock skew. It leaves a margin, because the configured clock difference must also cover the lead
     * of a hybrid clock over its wall clock.
     */
    private long skewMicros() {
        int ticks = setting.clockTicks() + setting.excessSkewTicks();
        long max = ticks * MICROS_PER_TICK - MAX_CLOCK_LEAD_MICROS;
        return Math.max(0, Math.min(max, random.nextInt(ticks + 1) * MICROS_PER_TICK));
    }

    String trace() {
        return String.valueOf(trace);
    }

    void run(int steps) {
        members.forEach(Member::start);
        for (int i = 0; i < steps; i++) {
            performRandomEvent();
            checkInvariants();
        }
    }

    /**
     * Stops all faults: every message arrives exactly once, and every holder releases its lease. All instances must
     * then be served, and no state may remain.
     */
    void runWithoutFaults() {
        faultsStopped = true;
        log("healed");
        members.stream()
                .filter(member -> member.node == null || !member.isRolledOut())
                .forEach(Member::start);
        members.forEach(member -> member.served = false);
        members.forEach(Member::acquire);
        long deadlineTick = tick + setting.maxFaultFreeTicks();
        while (!members.stream().allMatch(Member::isServed) || !isDrained()) {
            if (tick > deadlineTick) {
                throw new PeerViolation("an instance was not served, or state remains, after the faults have stopped: "
                        + members.stream().map(Member::describe).toList());
            }
            for (int i = 0; i < MAX_MESSAGES_PER_TICK && !messages.isEmpty(); i++) {
                deliver(messages.remove(0));
                checkInvariants();
            }
            members.forEach(Member::releaseIfServed);
            tick++;
            count("simulated ms");
            members.forEach(Member::flushDisk);
            members.forEach(Member::tick);
            checkInvariants();
        }
    }

    private boolean isDrained() {
        return messages.isEmpty()
                && members.stream()
                        .allMatch(member -> member.node != null
                                && member.node.requester().size() == 0
                                && (member.node.voter() == null
                                        || member.node.voter().size() == 0));
    }

    private void performRandomEvent() {
        Member member = members.get(activeMemberIndexes[random.nextInt(activeMemberIndexes.length)]);
        if (random.nextInt(1_000) < rolloutWeight) {
            rollOut();
            return;
        }
        int roll = random.nextInt(1_000);
        if (roll < 600 && !messages.isEmpty()) {
            deliverRandomMessage();
        } else if (roll < 600 + timeWeight) {
            advance();
        } else if (roll < 840) {
            member.acquire();
        } else if (roll < 900) {
            member.release();
        } else if (roll < 940) {
            member.renew();
        } else if (roll < 965) {
            member.requeue();
        } else if (roll < 975) {
            member.tick();
        } else if (roll < 975 + crashWeight) {
            Member target = members.get(random.nextInt(members.size()));
            if (target.node == null) {
                target.start();
            } else if (setting.has(Feature.SNAPSHOTS) && random.nextInt(2) == 0) {
                target.restoreSnapshot();
            } else {
                target.crash();
            }
        }
    }

    /**
     * Restarts an instance that does not have the current list of voters. Once all instances have it and all voters
     * have recovered, the list changes.
     */
    private void rollOut() {
        List<Member> outdatedMembers =
                members.stream().filter(member -> !member.isRolledOut()).toList();
        if (!outdatedMembers.isEmpty()) {
            Member next = outdatedMembers.get(random.nextInt(outdatedMembers.size()));
            next.node = null;
            next.start(true);
        } else if (isRolloutComplete()) {
            List<String> changed = new ArrayList<>(voters);
            for (int change = 0; change < (setting.has(Feature.DOUBLE_VOTER_CHANGES) ? 2 : 1); change++) {
                String candidate = setting.allVoters()
                        .get(random.nextInt(setting.allVoters().size()));
                if (!changed.remove(candidate)) {
                    changed.add(candidate);
                }
            }
            if (changed.size() > 1) {
                voters = setting.group(changed).voters();
                count("rollouts");
                log("the voters change to %s", voters);
            }
        }
    }

    private boolean isRolloutComplete() {
        return members.stream()
                .allMatch(member -> member.isRolledOut()
                        && (setting.has(Feature.OVERLAPPING_ROLLOUTS)
                                || member.node != null && member.node.isRecovered()));
    }

    private void deliverRandomMessage() {
        if (messages.isEmpty()) {
            return;
        }
        int size = messages.size();
        int roll = random.nextInt(10);
        int index = roll < newestWeight ? size - 1 : roll < 9 ? 0 : random.nextInt(size);
        Envelope envelope = random.nextInt(8) == 0 ? messages.get(index) : messages.remove(index);
        if (random.nextInt(lossOneIn) == 0) {
            log("lost %s", envelope);
            return;
        }
        deliver(envelope);
    }

    private void deliver(Envelope envelope) {
        for (Member member : members) {
            if (member.name.equals(envelope.to()) && member.node != null) {
                log("%s receives %s", member, envelope);
                member.step((node, now) -> node.receive(envelope, now));
                member.retryIfWokenUp();
            }
        }
    }

    private void advance() {
        tick++;
        count("simulated ms");
        log("tick %s", tick);
        for (Member member : members) {
            if (random.nextInt(5) > 0) {
                member.tick();
            }
            if (faultsStopped || random.nextInt(3) == 0) {
                member.flushDisk();
            }
        }
    }

    /** Checks the invariants that must hold after every event. */
    // Claims are compared by identity
    private void checkInvariants() {
        Member holder = null;
        for (Member member : members) {
            Claim claim = member.claim();
            if (claim == null || !PeerInternals.isHeld(claim, member.correctedNow())) {
                continue;
            }
            if (holder != null) {
                throw new PeerViolation("two holders: " + holder + " and " + member);
            }
            holder = member;
            checkExclusion(member, claim);
            if (claim.tokenBase < lastToken || claim.tokenBase == lastToken && claim != member.lastSeenClaim) {
                throw new PeerViolation("the token does not rise: " + claim.tokenBase + " after " + lastToken);
            }
            if (claim != member.lastSeenClaim) {
                member.lastSeenClaim = claim;
                count("grants");
                log("%s holds with base %s", member, claim.tokenBase);
                lastToken = claim.tokenBase;
                member.served = true;
            }
        }
    }

    /**
     * Checks that every voter whose grant the holder relies on still blocks other requesters, unless that voter has
     * lost its state since.
     */
    private void checkExclusion(Member holder, Claim claim) {
        for (Member member : members) {
            Voter voter = member.node == null ? null : member.node.voter();
            if (voter == null || !voter.isVoting() || !holder.group.isVoter(member.name)) {
                continue;
            }
            Vote vote = claim.votes.forVoter(member.name);
            if (!claim.isValidGrant(vote)
                    || vote.grantedFrom == null
                    || vote.incarnation != member.incarnation
                    || holder.correctedNow().nanosSince(vote.grantedFrom) >= claim.heldDurationNanos()) {
                continue;
            }
            VoterRecord record = voter.record(SEAT);
            KnownLease lease = record == null ? null : record.lease(member.correctedNow());
            if (lease == null || !holder.process().equals(lease.owner())) {
                throw new PeerViolation(member + " does not exclude others from what " + holder + " holds");
            }
        }
    }

    private void send(ProcessId from, String to, long recipientIncarnation, long fingerprint, PeerMessage message) {
        // Skip release confirmations, because they would use up the limited steps of a walk. PeerSimulation delivers
        // them under faults.
        if (!faultsStopped && message instanceof PeerMessage.OfVoter answer && answer.confirmsFree()) {
            return;
        }
        if (!faultsStopped && messages.size() >= MAX_MESSAGES) {
            messages.remove(random.nextInt(messages.size()));
        }
        messages.add(new Envelope(from, to, recipientIncarnation, fingerprint, message));
    }

    private void count(String event) {
        counts.merge(event, 1, Integer::sum);
    }

    private void log(String format, @Nullable Object... arguments) {
        if (trace != null) {
            trace.append(String.format(format, arguments)).append('\n');
        }
    }

    private final class Member {

        final String name;
        private final long clockOffsetNanos;
        private final WalkDisk disk = new WalkDisk();
        private long skewMicros;
        private long startedAt;

        /** The number of ticks by which this member's monotonic clock has been set back. */
        private long ticksSetBack;

        private int incarnation;
        private HybridClock clock = new HybridClock();
        private PeerGroup group = setting.group();
        private List<Input> inputs = new ArrayList<>();
        private boolean isMuted;

        @Nullable
        PeerNode node;

        @Nullable
        Claim lastSeenClaim;

        private boolean isWakeUpPending;
        private @Nullable Ticket ticket;
        private boolean served;

        Member(String name, long clockOffsetNanos, long skewMicros) {
            this.name = name;
            this.clockOffsetNanos = clockOffsetNanos;
            this.skewMicros = skewMicros;
        }

        ProcessId process() {
            return new ProcessId(name, incarnation);
        }

        Moment now() {
            return new Moment(
                    clockOffsetNanos + (tick - startedAt - ticksSetBack) * NANOS_PER_TICK,
                    tick * MICROS_PER_TICK + skewMicros);
        }

        Moment correctedNow() {
            return node == null ? now() : node.addSuspendedTime(now());
        }

        /** Returns whether this instance was started with the current list of voters. */
        boolean isRolledOut() {
            return group.voters().equals(voters);
        }

        void start() {
            start(faultsStopped || random.nextInt(2) == 0);
        }

        /**
         * Starts a new process.
         *
         * @param usesCurrentVoters whether the process is configured with the current list of voters
         */
        void start(boolean usesCurrentVoters) {
            // Until every voter on the list has recovered, a starting voter must recover by waiting. The
            // previous-members property enforces this.
            boolean isVoterChange = usesCurrentVoters && !isRolloutComplete() && setting.has(Feature.ROLLOUTS);
            group = usesCurrentVoters ? setting.group(voters) : group;
            incarnation = setting.has(Feature.REUSED_INCARNATIONS) ? 1 : incarnation + 1;
            startedAt = tick;
            ticksSetBack = 0;
            skewMicros = setting.excessSkewTicks() > 0 ? skewMicros() : skewMicros;
            inputs = new ArrayList<>();
            createNode(isVoterChange ? Recovery.modeAfterVoterChange() : setting.mode(), now());
            log("%s starts, with %s", this, group.voters());
            tick();
        }

        private void createNode(Recovery.Mode mode, Moment at) {
            clock = new HybridClock();
            ticket = null;
            lastSeenClaim = null;
            ProcessId self = process();
            long fingerprint = group.fingerprint();
            if (random.nextInt(2) == 0) {
                disk.flush();
            }
            disk.crash();
            PeerNode created = new PeerNode(
                    PeerContext.of(self, group, times, (to, recipientIncarnation, message) -> {
                        if (!isMuted) {
                            send(self, to, recipientIncarnation, fingerprint, message);
                        }
                    }),
                    clock,
                    mode,
                    setting.has(Feature.DATA_DIRECTORIES) ? disk.ceiling() : Ceiling.unbounded(),
                    resource -> isWakeUpPending = true,
                    at);
            inputs.add(new Input(at, (node, now) -> {}, mode));
            node = created;
        }

        void crash() {
            log("%s crashes", this);
            count("crashes");
            node = null;
            ticket = null;
            if (random.nextInt(3) > 0) {
                start();
            }
        }

        /**
         * Simulates a machine that is restored from a snapshot. It loses all later state, and its wall clock reveals
         * how much time has passed.
         */
        void restoreSnapshot() {
            long wallMicros = now().micros();
            int kept = 0;
            while (kept < inputs.size()
                    && wallMicros - inputs.get(kept).at.micros() > (setting.clockTicks() + 1) * MICROS_PER_TICK) {
                kept++;
            }
            if (kept == 0 || !group.isVoter(name)) {
                return;
            }
            count("snapshots");
            List<Input> replayed = inputs.subList(0, 1 + random.nextInt(kept));
            ticksSetBack +=
                    (now().nanos() - replayed.get(replayed.size() - 1).at.nanos()) / NANOS_PER_TICK;
            log("%s is set back by %s ticks", this, ticksSetBack);
            inputs = new ArrayList<>();
            isMuted = true;
            createNode(replayed.get(0).mode, replayed.get(0).at);
            for (Input input : replayed.subList(1, replayed.size())) {
                inputs.add(input);
                input.action.accept(Objects.requireNonNull(node), input.at);
            }
            isMuted = false;
            tick();
            // The thread that held the lease in the snapshot may have stopped since. An active holder renews the lease
            // before using it.
            Claim claim = claim();
            if (claim != null) {
                step((node, now) -> node.renew(request(claim.ticket, now), answer -> {}, now));
            }
        }

        void flushDisk() {
            for (long bound : disk.flush()) {
                step((node, now) -> node.onCeilingRaised(bound, now));
            }
        }

        /** All inputs of a process pass through this method, so that they can be replayed. */
        void step(BiConsumer<PeerNode, Moment> action) {
            if (node != null) {
                if (setting.has(Feature.SNAPSHOTS)) {
                    inputs.add(new Input(now(), action, setting.mode()));
                }
                action.accept(node, now());
            }
        }

        @Nullable
        Claim claim() {
            return node == null ? null : node.requester().claims.get(SEAT);
        }

        void acquire() {
            if (node != null && claim() == null) {
                Ticket current = new Ticket(clock.next(now().micros()), process());
                ticket = current;
                log("%s requests with %s", this, ticket);
                step((node, now) -> node.acquire(request(current, now), answer -> {}, now));
            }
        }

        void retryIfWokenUp() {
            Ticket current = ticket;
            if (isWakeUpPending && current != null && claim() != null) {
                step((node, now) -> node.acquire(request(current, now), answer -> {}, now));
            }
            isWakeUpPending = false;
        }

        void renew() {
            Ticket current = ticket;
            if (current != null && claim() != null) {
                log("%s renews", this);
                step((node, now) -> node.renew(request(current, now), answer -> {}, now));
            }
        }

        void release() {
            Ticket current = ticket;
            if (current != null && claim() != null) {
                log("%s releases", this);
                String next = random.nextInt(6) == 0 ? members.get(0).name : null;
                step((node, now) -> node.release(SEAT, current, next, () -> {}, now));
            }
        }

        void requeue() {
            if (claim() != null) {
                release();
                acquire();
            }
        }

        /**
         * Releases the lease once this member has held it, and otherwise keeps requesting it. Used after the faults
         * have stopped.
         */
        // Claims are compared by identity
        void releaseIfServed() {
            Claim claim = claim();
            if (claim != null && claim == lastSeenClaim || served && claim != null && !claim.isHeld()) {
                release();
            } else if (claim == null && !served) {
                acquire();
            }
        }

        String describe() {
            if (node == null) {
                return this + " is down";
            }
            Claim claim = claim();
            Voter voter = node.voter();
            return this + (served ? " was served" : " was not served")
                    + (claim == null
                            ? ""
                            : ", has a claim that is due at "
                                    + (claim.nextDeadline() - correctedNow().nanos())
                                    + (claim.isHeld() ? " held" : " wanted"))
                    + (voter == null ? "" : voter.isVoting() ? ", has " + voter.size() + " records" : ", is recovering")
                    + ", is due at " + (node.nextDeadline() - now().nanos());
        }

        boolean isServed() {
            return served;
        }

        void tick() {
            if (node != null && (node.nextDeadline() <= now().nanos() || !faultsStopped)) {
                step(PeerNode::tick);
            }
        }

        private LeaseRequest request(Ticket requestTicket, Moment now) {
            Duration lease = Duration.ofNanos(times.longestGrant() + setting.overlongTicks() * NANOS_PER_TICK);
            return new LeaseRequest(SEAT, requestTicket, lease, new Holder(requestTicket.owner(), "walk"), now);
        }

        @Override
        public String toString() {
            return name + "/" + incarnation;
        }
    }

    private record Input(Moment at, BiConsumer<PeerNode, Moment> action, Recovery.Mode mode) {}
}
