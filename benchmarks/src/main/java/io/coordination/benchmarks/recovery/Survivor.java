package io.coordination.benchmarks.recovery;

import io.coordination.benchmarks.loopback.ChildProcess;
import io.coordination.benchmarks.stores.Instance;
import io.coordination.benchmarks.stores.Servers;
import io.coordination.benchmarks.stores.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An instance in this JVM that rolls back the operations of successive killed processes ({@link Victim}s). Not
 * thread-safe.
 */
final class Survivor implements AutoCloseable {

    /** The result of one recovery. Times are measured from the kill. */
    record Recovery(double secondsToFirstBegin, double secondsToLastCommit, int repeatedRollbacks) {}

    private final List<String> properties;
    private final Instance instance;
    private final Ledger ledger;
    private @Nullable ChildProcess victim;
    private long refundedCount;
    private int openOperations;
    private long killedAt;

    Survivor(Servers servers, String database) throws IOException {
        properties = new ArrayList<>(servers.properties(Store.POSTGRESQL, Servers.DEFAULT_DELAY, database));
        properties.add("spring.application.name=" + database);
        instance = Victim.start(properties);
        ledger = instance.bean(Ledger.class);
        ledger.createTables(1);
    }

    /** Starts a new victim and returns once it has the given number of operations open. */
    void startVictim(Victim.Method method, int operations) throws IOException, InterruptedException {
        List<String> arguments =
                new ArrayList<>(List.of(method.name(), Long.toString(refundedCount), Integer.toString(operations)));
        arguments.addAll(properties);
        // One execution slot is reserved for critical operations
        arguments.add("coordination.operations.concurrency=" + (operations + 1));
        arguments.add("coordination.node-id=victim-" + refundedCount);
        // The victim's speed is not measured, and this option shortens its startup
        victim = new ChildProcess(List.of("-XX:TieredStopAtLevel=1"), Victim.class, arguments);
        openOperations = operations;
        ledger.verifySales(refundedCount, openOperations);
    }

    void killVictim() throws InterruptedException {
        // The operations of a live process must not be undone
        ledger.verifyRefunds(refundedCount);
        killedAt = System.nanoTime();
        Objects.requireNonNull(victim).kill();
    }

    Recovery awaitRecovery() throws InterruptedException {
        RollbackRecorder.Times times = instance.bean(RollbackRecorder.class).awaitRollbacks(openOperations);
        refundedCount += openOperations;
        ledger.verifyRefunds(refundedCount);
        return new Recovery(
                (times.firstBegin() - killedAt) / 1e9,
                (times.lastCommit() - killedAt) / 1e9,
                times.calls() - openOperations);
    }

    @Override
    public void close() {
        if (victim != null) {
            victim.close();
        }
        instance.close();
    }
}
