package io.coordination.lock.internal;

import io.coordination.lock.Lease;
import java.util.List;
import java.util.function.Supplier;

/** Fences the transactions that run under {@linkplain io.coordination.lock.LockOptions#fenced() fenced} leases. */
public interface FencingListener {

    /**
     * Called once, when the lock manager is built.
     *
     * @param ofCallingThread returns the open fenced leases of the calling thread, one for each resource, oldest first
     */
    void connect(Supplier<List<Lease>> ofCallingThread);

    /**
     * Called on a thread that has acquired, entered or re-entered these leases, before its other listeners. It may
     * block. An exception reaches the caller.
     */
    void beforeWork(List<Lease> leases);
}
