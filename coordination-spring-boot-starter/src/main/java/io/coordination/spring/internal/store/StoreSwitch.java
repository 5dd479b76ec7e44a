package io.coordination.spring.internal.store;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockStatus;
import io.coordination.lock.Resource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends all leases when the locks move to another database or Redis, which would grant them again.
 *
 * @param cause says what has changed, for the log
 */
public record StoreSwitch(String cause, DistributedLockManager locks) implements Runnable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    @Override
    public void run() {
        List<Resource> held = locks.locks().stream()
                .filter(lock -> lock.held() != null)
                .map(LockStatus::resource)
                .toList();
        log.warn(
                "{} Locks follow it, and the {} leases from the former store are revoked. Switch all instances at once: until then, they do not see each other's locks.",
                cause,
                held.size());
        held.forEach(locks::revoke);
    }
}
