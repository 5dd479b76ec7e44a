package io.coordination.journal;

/** The arguments of one call, as an {@link Intent} has them. */
record CallArguments(Definition definition, String json, String fingerprint) {}
