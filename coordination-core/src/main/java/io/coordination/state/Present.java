package io.coordination.state;

/** A state and its version, which always change together. */
record Present<S>(S state, long version) {}
