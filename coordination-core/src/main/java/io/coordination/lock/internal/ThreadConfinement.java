package io.coordination.lock.internal;

/** Implemented by the leases of the default manager. */
public interface ThreadConfinement {

    /** Declares that only the acquiring thread will close this lease, which makes a deadlock through it certain. */
    void confineToThread();
}
