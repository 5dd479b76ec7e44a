package io.coordination.operation;

import java.util.List;

/** Ways to free a thread that waits within a turn. */
sealed interface WaitResolution {

    /** Lend the turn to the given queued operation. */
    record Lend(Turn turn) implements WaitResolution {}

    record Await() implements WaitResolution {}

    /** Fail, because the thread would wait for itself. */
    record Deadlock(List<String> path) implements WaitResolution {}
}
