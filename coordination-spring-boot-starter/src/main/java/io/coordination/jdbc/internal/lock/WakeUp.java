package io.coordination.jdbc.internal.lock;

import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;

/**
 * A wake-up (a notification to waiters that a lock is free) that has not been sent yet.
 *
 * @param to the target process, or {@link SharedWakeUps#EVERYBODY} for a broadcast
 * @param isForOlderVersion whether, according to the lock's row, there is a receiver that cannot decrypt wake-ups, such
 *     as an instance running version 0.1 or 0.2
 */
public record WakeUp(String to, Resource resource, boolean isForOlderVersion) {

    public String text() {
        return SharedWakeUps.text(to, resource);
    }
}
