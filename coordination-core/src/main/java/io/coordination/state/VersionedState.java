package io.coordination.state;

/** A state and its version, which always change together. */
record VersionedState<S>(S state, long version) {}
