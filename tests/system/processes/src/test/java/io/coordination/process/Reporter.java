package io.coordination.process;

import io.coordination.lock.Lease;
import io.coordination.process.Line.Kind;
import java.io.PrintStream;

/** Reports the events of an instance to its parent process. Thread-safe. */
final class Reporter {

    private final PrintStream out;

    Reporter(PrintStream out) {
        this.out = out;
    }

    void report(Line line) {
        out.println(line);
        out.flush();
    }

    void report(Kind kind, String details) {
        report(Line.of(kind, details));
    }

    /** Reports an event of a lease, including whether the holder considers the lease held. */
    void report(Kind kind, Lease lease, long startedAt, String details) {
        // Read the time before querying the lease, so that a lease found to be held was also held at this time
        long at = System.nanoTime();
        long until = at + lease.remaining().toNanos();
        report(new Line(kind, lease.resource().key(), lease.token().value(), startedAt, at, until, details));
    }
}
