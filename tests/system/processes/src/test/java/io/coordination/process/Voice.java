package io.coordination.process;

import io.coordination.lock.Lease;
import io.coordination.process.Line.Kind;
import java.io.PrintStream;

/** Reports the events of an instance to its parent process. Thread-safe. */
final class Voice {

    private final PrintStream out;

    Voice(PrintStream out) {
        this.out = out;
    }

    void say(Line line) {
        out.println(line);
        out.flush();
    }

    void say(Kind kind, String words) {
        say(Line.of(kind, words));
    }

    /** Reports an event of a lease, including whether the holder considers the lease held. */
    void say(Kind kind, Lease lease, long began, String words) {
        // Read the time before querying the lease, so that a lease found to be held was also held at this time
        long at = System.nanoTime();
        long until = at + lease.remaining().toNanos();
        say(new Line(kind, lease.resource().key(), lease.token().value(), began, at, until, words));
    }
}
