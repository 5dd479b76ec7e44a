package io.coordination.state;

/** State and version change together. */
record Present<S>(S state, long version) {}
