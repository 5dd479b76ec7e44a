package io.coordination.deadlock;

import io.coordination.lock.Deadlock.Hold;
import io.coordination.lock.Resource;
import java.util.List;
import java.util.Map;

/** A message between two detectors. */
sealed interface DeadlockMessage {

    /** Asks which of these resources are held by threads that have themselves been waiting for a long time. */
    record HoldsRequest(long round, List<Resource> resources) implements DeadlockMessage {}

    /**
     * The holds that existed when a request arrived. Resources without such a hold are omitted.
     *
     * @param incarnation the incarnation of the requesting process
     * @param round the round of the request
     */
    record HoldsResponse(long incarnation, long round, Map<Resource, List<Hold>> holds) implements DeadlockMessage {}
}
