package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.lock.FencingToken;

/** The leader of a group. Its term is the fencing token of its lease, so a later leader has a higher term. */
public record Leader(ProcessId process, FencingToken term) {}
