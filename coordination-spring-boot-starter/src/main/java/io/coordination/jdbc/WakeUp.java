package io.coordination.jdbc;

import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;

/**
 * A wake-up that is not sent yet.
 *
 * @param to a process, or {@link SharedWakeUps#EVERYBODY}
 * @param isForEarlierRelease whether the lock's row shows a receiver that cannot decrypt, such as an instance of release 0.1 or 0.2
 */
record WakeUp(String to, Resource resource, boolean isForEarlierRelease) {

    String text() {
        return SharedWakeUps.text(to, resource);
    }
}
