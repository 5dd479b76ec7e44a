package io.coordination.operation.internal;

import io.coordination.work.internal.CallerContext;

/** The durable operations that have succeeded on any instance, for the caller's tenant. Lookups block on the database. */
public interface StoredSuccesses {

    boolean contains(String name, String id, CallerContext caller);

    /** Looks for an operation of any name. */
    boolean contains(String id, CallerContext caller);
}
