package io.coordination.journal;

import io.coordination.lock.LocalLeaseStore;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A walk (a seeded random simulation) of durable operations on three instances that are killed, paused and
 * disconnected. When the faults stop, each step must be kept, undone or stuck. An operator then retries the stuck
 * steps, after which no row may remain. The history is fully determined by its seed.
 *
 * <p>Each task has a thread, and {@code VirtualTimeScheduler} lets one run at a time. {@code SimulatedInstance} moves
 * each blocking wait of that code into virtual time, so add a new wait there. Otherwise the walk fails with "a task is
 * blocked outside of virtual time". In its trace, {@code o1/0a/02} is owner, attempt and step, and {@code s7} is a
 * call. It does not cover savepoints, asynchronous bodies, keys or several locks.
 */
final class JournalWalk {

    static final long LEASE = Duration.ofSeconds(10).toNanos();
    static final long RETENTION = 4 * LEASE;

    private static final int CALLS = 24;
    private static final int INSTANCES = 3;
    private static final Pattern OWNER_ID_PATTERN =
            Pattern.compile("([0-9a-f]{20})(?:0{10}([0-9a-f]{2})(?:0000(\\d\\d))?)?");

    final Random random;
    final VirtualTimeScheduler scheduler = new VirtualTimeScheduler();
    final Invariants invariants = new Invariants(this);
    final SimulatedTables tables = new SimulatedTables(scheduler::now, Duration.ofNanos(RETENTION), invariants);

    /**
     * Whether the only faults are kills and database outages that affect all instances. In that case, no live instance
     * may be suspected.
     */
    final boolean hasOnlyKillsAndOutages;

    /**
     * Whether rows are retained until fault injection has stopped. Only then does the production code send a verdict
     * (the success or abort record) together with a commit.
     */
    final boolean hasLongRetention;

    final LocalLeaseStore lockStore = new LocalLeaseStore(() -> new Moment(scheduler.now(), scheduler.now() / 1_000));

    /** Whether some rollbacks always fail or kill their instance. */
    boolean hasFaultyRollbacks = true;

    long outageUntil;

    private final List<SimulatedInstance> instances = new ArrayList<>();
    private final Map<String, Integer> counts;
    private final @Nullable StringBuilder trace;
    private boolean isInjectingFaults = true;
    private int startedInstances;

    /** The number of unfinished calls and late statements. */
    private int pendingCalls;

    JournalWalk(long seed, Map<String, Integer> counts, @Nullable StringBuilder trace) {
        this.random = new Random(seed * 0x9E3779B97F4A7C15L + 1);
        this.hasOnlyKillsAndOutages = seed % 4 == 2;
        this.hasLongRetention = seed % 2 == 1;
        this.counts = counts;
        this.trace = trace;
    }

    /**
     * Runs the simulation.
     *
     * @throws IllegalStateException if a rule is violated; the first line of the message names the rule
     */
    void run() {
        scheduler.start(scheduler.globalGroup, 0, () -> {
            try {
                callWithFaults();
                recoverAndVerify();
            } finally {
                instances.forEach(SimulatedInstance::close);
                scheduler.globalGroup.isDead = invariants.violation() != null;
            }
        });
        scheduler.run();
        if (invariants.violation() != null) {
            throw new IllegalStateException(invariants.violation());
        }
    }

    private void callWithFaults() {
        while (instances.size() < INSTANCES) {
            instances.add(new SimulatedInstance(this, startedInstances++));
        }
        for (int call = 0; call < CALLS && invariants.violation() == null; call++) {
            scheduler.sleep(scheduler.globalGroup, randomUpTo(random.nextInt(3) == 0 ? LEASE : LEASE / 20));
            SimulatedInstance instance = instances.get(random.nextInt(INSTANCES));
            scheduler.start(instance.tasks, 0, () -> {
                pendingCalls++;
                try {
                    instance.application.call();
                } finally {
                    pendingCalls--;
                }
            });
            if (hasOnlyKillsAndOutages && random.nextInt(5) == 0) {
                scheduler.start(scheduler.globalGroup, randomUpTo(LEASE / 20), this::injectKillOrOutage);
            }
        }
        scheduler.sleep(scheduler.globalGroup, LEASE);
        isInjectingFaults = false;
    }

    private void recoverAndVerify() {
        log("faults stop");
        await(() -> pendingCalls == 0 && instances.stream().allMatch(this::isHealthy), "a call never ends");
        awaitSettled();
        log("an operator fixes the rollbacks");
        hasFaultyRollbacks = false;
        await(
                () -> {
                    DurableOperations operations = instances.get(0).durableOperations;
                    operations.stuck(1_000).forEach(stuck -> {
                        count(stuck.nextTryIn() == null ? "stuck after crashes" : "stuck");
                        boolean unused = operations.retry(stuck.id());
                    });
                    return !tables.hasOpenAttempts();
                },
                "an attempt stays open");
        awaitSettled();
        await(() -> !tables.hasSteps(), "steps remain after the retention period");
        // An end row that is written after its step was deleted is never removed
        invariants.require(
                !hasOnlyKillsAndOutages || !tables.hasEnds(),
                "end records remain after the retention period",
                "the end of the simulation");
    }

    private boolean isHealthy(SimulatedInstance instance) {
        return !instance.isDisconnected() && instance.tasks.pausedUntil < scheduler.now();
    }

    private void awaitSettled() {
        await(() -> invariants.findUnsettledStep(stuckSteps()) == null, "a step is neither kept, undone nor stuck");
    }

    private Set<String> stuckSteps() {
        return tables.findStuck().stream()
                .flatMap(root -> tables.steps(Intent.attemptIdOf(root)).stream())
                .map(step -> step.intent().attemptId())
                .collect(Collectors.toSet());
    }

    private void await(BooleanSupplier condition, String violation) {
        for (int remaining = 40; invariants.violation() == null && !condition.getAsBoolean(); remaining--) {
            invariants.require(remaining > 0, violation, String.valueOf(invariants.findUnsettledStep(stuckSteps())));
            scheduler.sleep(scheduler.globalGroup, LEASE);
        }
    }

    /** Returns whether to inject a fault now, with a probability of one in the given number. */
    boolean shouldInjectFault(int oneIn) {
        return isInjectingFaults && !hasOnlyKillsAndOutages && random.nextInt(oneIn) == 0;
    }

    void injectFault(SimulatedInstance instance) {
        long until = scheduler.now() + (random.nextInt(4) == 0 ? RETENTION + LEASE : 0) + randomUpTo(3 * LEASE);
        int kind = random.nextInt(5);
        if (kind == 0) {
            kill(instance);
        } else if (kind == 1) {
            log(instance, "is disconnected until", until / 1_000_000);
            count("disconnections");
            instance.disconnectedUntil = until;
        } else {
            log(instance, "is paused until", until / 1_000_000);
            count("pauses");
            instance.tasks.pausedUntil = until;
        }
    }

    private void injectKillOrOutage() {
        if (random.nextBoolean()) {
            kill(instances.get(random.nextInt(INSTANCES)));
        } else if (scheduler.now() > outageUntil + LEASE) {
            outageUntil = scheduler.now() + randomUpTo(2 * LEASE);
            log("the database is down until", outageUntil / 1_000_000);
            count("outages");
        }
    }

    /** Kills an instance and replaces it with a new process. */
    void kill(SimulatedInstance instance) {
        log(instance, "is killed");
        count("kills");
        instance.close();
        instances.set(instances.indexOf(instance), new SimulatedInstance(this, startedInstances++));
    }

    boolean isAlive(String owner) {
        return !owner.isEmpty() && instances.stream().anyMatch(instance -> instance.owner.equals(owner));
    }

    /**
     * Makes the database execute a statement after its client has given up. The delay is always shorter than the
     * retention.
     */
    void runDelayed(Runnable action) {
        pendingCalls++;
        scheduler.start(scheduler.globalGroup, randomUpTo(random.nextBoolean() ? LEASE / 10 : 2 * LEASE), () -> {
            pendingCalls--;
            try {
                action.run();
            } catch (SimulatedJournal.NoResponseException noResponse) {
                log("a late statement fails");
            }
        });
    }

    long randomUpTo(long nanos) {
        return (long) (random.nextDouble() * nanos);
    }

    void count(String event) {
        counts.merge(event, 1, Integer::sum);
    }

    void log(@Nullable Object... parts) {
        if (trace != null) {
            trace.append(scheduler.now() / 1_000_000);
            Arrays.stream(parts).forEach(part -> trace.append(' ').append(abbreviate(part)));
            trace.append('\n');
        }
    }

    private static Object abbreviate(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(JournalWalk::abbreviate).toList();
        }
        if (value instanceof Change change) {
            return change.kind() + " " + change.step().id();
        }
        if (value instanceof End end) {
            return (end.isSuccess() ? "success " : "abort ") + end.stepId() + end.excludedSteps();
        }
        if (value instanceof StoredStep step) {
            return step.id() + " " + step.progress().state() + " " + abbreviate(step.end());
        }
        return String.valueOf(value);
    }

    /**
     * Replaces the random ids with short ones: {@code o1/0a/02} is the third step of the tenth attempt of the second
     * owner.
     */
    static String withShortIds(CharSequence trace) {
        Map<String, Integer> owners = new HashMap<>();
        return OWNER_ID_PATTERN.matcher(trace).replaceAll(id -> {
            owners.putIfAbsent(id.group(1), owners.size());
            return "o" + owners.get(id.group(1))
                    + (id.group(2) == null ? "" : "/" + id.group(2))
                    + (id.group(3) == null ? "" : "/" + id.group(3));
        });
    }
}
