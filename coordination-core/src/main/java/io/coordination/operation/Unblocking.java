package io.coordination.operation;

import java.util.List;

/** Ways to free a thread that waits within a turn. */
sealed interface Unblocking {

    /** Lend the turn to the given queued operation. */
    record Lend(Turn turn) implements Unblocking {}

    record Await() implements Unblocking {}

    /** Fail, because the thread would wait for itself. */
    record Deadlock(List<String> path) implements Unblocking {}
}
