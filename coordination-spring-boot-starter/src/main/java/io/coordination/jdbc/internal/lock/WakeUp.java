package io.coordination.jdbc.internal.lock;

import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;

/**
 * A wake-up (a notification to waiters that a lock is free) that has not been sent yet.
 *
 * @param to the target process, or {@link SharedWakeUps#EVERYBODY} for a broadcast
 */
public record WakeUp(String to, Resource resource) {

    public String text() {
        return SharedWakeUps.text(to, resource);
    }
}
