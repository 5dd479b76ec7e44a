package io.coordination.operation;

/**
 * The policy for the execution slot and the key of an operation whose body has not returned by the end of the grace
 * period after its cancellation.
 */
public enum OnAbandoned {
    /** The operation keeps its slot and its key, so all exclusion guarantees still hold. */
    HOLD,
    /** The slot is released but the key is not, so operations without that key may run concurrently. */
    RELEASE_SLOT,
    /** Both the slot and the key are released, so bodies that should exclude each other may overlap. */
    RELEASE_ALL
}
