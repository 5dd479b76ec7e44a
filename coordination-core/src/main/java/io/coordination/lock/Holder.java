package io.coordination.lock;

import io.coordination.ProcessId;

/**
 * The process that holds a lease, and the name of the thread that requested it. The thread name is informational: a
 * lease is not bound to a thread.
 */
public record Holder(ProcessId process, String thread) {

    @Override
    public String toString() {
        return process + " (" + thread + ")";
    }
}
