package io.coordination.peer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The settings of a {@link PeerWalk}, a randomized simulation of the peer protocol. Immutable. Its string form is the
 * Java expression that creates it.
 */
final class PeerWalkSetting {

    private final String expression;
    private final Recovery.Mode mode;
    private int voters = 3;
    private int workers;
    private int leaseTicks = 3;
    private int overlongTicks;
    private int clockTicks = 3;
    private int excessSkewTicks;
    private List<Feature> enabledFeatures = List.of();

    private PeerWalkSetting(String expression, Recovery.Mode mode) {
        this.expression = expression;
        this.mode = mode;
    }

    /** Events that occur only in some walks. */
    enum Feature {
        /** A restarted process reuses the incarnation of the previous one. */
        REUSED_INCARNATIONS,
        /** Voters have data directories, which survive their crashes. */
        DATA_DIRECTORIES,
        /** Voters are added and removed, one per rollout, and each rollout restarts every process. */
        ROLLOUTS,
        /** Two voters are added or removed in one rollout. */
        DOUBLE_VOTER_CHANGES,
        /** The list of voters changes again before all voters of the previous list have recovered. */
        OVERLAPPING_ROLLOUTS,
        /** Machines are restored to an earlier state, as from a snapshot. */
        SNAPSHOTS
    }

    private static final String VOTER_NAMES = "abcde";
    private static final String WORKER_NAMES = "pq";

    static final PeerWalkSetting WAITING = of("WAITING", 2, Recovery.Mode.WAIT);
    static final PeerWalkSetting READING = of("READING", 2, Recovery.Mode.READ_OR_WAIT);
    static final PeerWalkSetting FRESH = of("FRESH", 0, Recovery.Mode.FRESH);

    private static PeerWalkSetting of(String name, int workers, Recovery.Mode mode) {
        PeerWalkSetting setting = new PeerWalkSetting("PeerWalkSetting." + name, mode);
        setting.workers = workers;
        return setting;
    }

    private PeerWalkSetting copyWith(String call, Consumer<PeerWalkSetting> change) {
        PeerWalkSetting copy = new PeerWalkSetting(expression + "." + call, mode);
        copy.voters = voters;
        copy.workers = workers;
        copy.leaseTicks = leaseTicks;
        copy.overlongTicks = overlongTicks;
        copy.clockTicks = clockTicks;
        copy.excessSkewTicks = excessSkewTicks;
        copy.enabledFeatures = enabledFeatures;
        change.accept(copy);
        return copy;
    }

    PeerWalkSetting withVoters(int count) {
        return copyWith("withVoters(" + count + ")", copy -> copy.voters = count);
    }

    /** Sets the number of workers, that is, non-voting instances. */
    PeerWalkSetting withWorkers(int count) {
        return copyWith("withWorkers(" + count + ")", copy -> copy.workers = count);
    }

    PeerWalkSetting withLeaseTicks(int ticks) {
        return copyWith("withLeaseTicks(" + ticks + ")", copy -> copy.leaseTicks = ticks);
    }

    /** Sets by how much some requests exceed the maximum lease. */
    PeerWalkSetting withOverlongTicks(int ticks) {
        return copyWith("withOverlongTicks(" + ticks + ")", copy -> copy.overlongTicks = ticks);
    }

    /** Sets the configured maximum difference between wall clocks. */
    PeerWalkSetting withClockTicks(int ticks) {
        return copyWith("withClockTicks(" + ticks + ")", copy -> copy.clockTicks = ticks);
    }

    /** Sets by how much the wall clocks actually exceed the configured maximum difference. */
    PeerWalkSetting withExcessSkewTicks(int ticks) {
        return copyWith("withExcessSkewTicks(" + ticks + ")", copy -> copy.excessSkewTicks = ticks);
    }

    PeerWalkSetting with(Feature feature) {
        List<Feature> features = new ArrayList<>(enabledFeatures);
        features.add(feature);
        return copyWith(
                "with(PeerWalkSetting.Feature." + feature + ")", copy -> copy.enabledFeatures = List.copyOf(features));
    }

    Recovery.Mode mode() {
        return mode;
    }

    int leaseTicks() {
        return leaseTicks;
    }

    int overlongTicks() {
        return overlongTicks;
    }

    int clockTicks() {
        return clockTicks;
    }

    int excessSkewTicks() {
        return excessSkewTicks;
    }

    boolean has(Feature feature) {
        return enabledFeatures.contains(feature);
    }

    /** Returns all instances that ever vote, followed by those that never do. */
    List<String> nodes() {
        List<String> nodes = new ArrayList<>(allVoters());
        for (int i = 0; i < workers; i++) {
            nodes.add(WORKER_NAMES.substring(i, i + 1));
        }
        return nodes;
    }

    /** Returns all instances that vote at some time. */
    List<String> allVoters() {
        return voterNames(has(Feature.ROLLOUTS) ? VOTER_NAMES.length() : voters);
    }

    PeerGroup group() {
        return group(voterNames(voters));
    }

    PeerGroup group(List<String> voterNames) {
        return new PeerGroup(
                voterNames,
                Duration.ofNanos(ticksToNanos(leaseTicks)),
                Duration.ofNanos(ticksToNanos(Math.max(1, clockTicks))),
                workers > 0);
    }

    /**
     * Returns the timing parameters. The safety margin is less than one tick, but more than timestamps can advance
     * within one tick.
     */
    PeerTimes times() {
        return new PeerTimes(
                ticksToNanos(leaseTicks),
                ticksToNanos(Math.max(1, clockTicks)),
                1_000,
                PeerWalk.NANOS_PER_TICK - 100,
                ticksToNanos(2),
                ticksToNanos(2),
                ticksToNanos(4));
    }

    int maxFaultFreeTicks() {
        return 400;
    }

    @Override
    public String toString() {
        return expression;
    }

    private static List<String> voterNames(int count) {
        List<String> voterNames = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            voterNames.add(VOTER_NAMES.substring(i, i + 1));
        }
        return voterNames;
    }

    private static long ticksToNanos(int count) {
        return count * PeerWalk.NANOS_PER_TICK;
    }
}
