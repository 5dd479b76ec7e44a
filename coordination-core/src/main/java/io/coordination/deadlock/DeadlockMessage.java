package io.coordination.deadlock;

import io.coordination.lock.Deadlock.Hold;
import io.coordination.lock.Resource;
import java.util.List;
import java.util.Map;

/** A message between two detectors. */
sealed interface DeadlockMessage {

    /** Asks which of these resources are held by threads that wait long. */
    record Question(long round, List<Resource> resources) implements DeadlockMessage {}

    /**
     * The holds that existed when a question arrived. Resources without such a hold are left out.
     *
     * @param incarnation of the process that asked
     * @param round of the question
     */
    record Answer(long incarnation, long round, Map<Resource, List<Hold>> holds) implements DeadlockMessage {}
}
