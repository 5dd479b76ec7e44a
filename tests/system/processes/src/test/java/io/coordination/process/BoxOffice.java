package io.coordination.process;

import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import java.util.function.Consumer;

/** A bean with a {@code @WithLock} method, as in a typical application. */
class BoxOffice {

    private final DistributedLockManager locks;

    BoxOffice(DistributedLockManager locks) {
        this.locks = locks;
    }

    @WithLock(name = Load.LOCK_NAME, key = "#seat")
    public void sell(String seat, Consumer<? super Lease> sale) {
        sale.accept(locks.current().orElseThrow());
    }
}
