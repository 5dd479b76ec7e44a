package io.coordination.test.simulation;

import io.coordination.ProcessId;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.peer.Envelope;
import io.coordination.peer.PeerGroup;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerLeaseStoreBuilder;
import io.coordination.time.HybridClock;
import java.util.function.Consumer;

/** A simulated process: its machine, its peer lease store, and the lock manager on top of that store. */
final class SimulatedProcess {

    final ProcessId id;
    final PeerGroup group;
    final SimulatedMachine machine;
    final PeerLeaseStore leaseStore;
    final DistributedLockManager locks;

    /**
     * Creates and starts a process.
     *
     * @param customizer customizes the builder of its lease store
     */
    SimulatedProcess(
            ProcessId id,
            PeerGroup group,
            SimulatedMachine machine,
            Consumer<? super Envelope> network,
            Consumer<? super PeerLeaseStoreBuilder> customizer) {
        this.id = id;
        this.group = group;
        this.machine = machine;
        HybridClock clock = new HybridClock();
        PeerLeaseStoreBuilder builder = new PeerLeaseStoreBuilder(id, group, machine, machine, network).clock(clock);
        customizer.accept(builder);
        this.leaseStore = builder.build();
        this.locks = new LockManagerBuilder()
                .process(id)
                .clock(clock)
                .store(leaseStore)
                .timeSource(machine)
                .scheduler(machine)
                .executor(Runnable::run)
                .build();
        leaseStore.start();
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
