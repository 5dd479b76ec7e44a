package io.coordination.operation;

/** The policy for the turn of an operation whose body does not leave after it was cancelled and its grace has passed. */
public enum OnAbandoned {
    /** It keeps its slot and its key: nothing runs beside it that would not have run beside it before. */
    HOLD,
    /** Others may have the slot, but not the key: operations without a key may run beside it. */
    RELEASE_SLOT,
    /** Others may have both. Bodies that exclude each other may overlap. */
    RELEASE_ALL
}
