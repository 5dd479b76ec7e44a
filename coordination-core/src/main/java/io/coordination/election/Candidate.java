package io.coordination.election;

import io.coordination.ProcessId;
import java.time.Instant;

/**
 * An instance that was willing to lead. Candidates are ranked by priority, then by the number of messages seen
 * ({@code knowledge}), then by process id; the start time and load are informational.
 *
 * @param knowledge the number of messages that the instance had seen from processes known to all candidates
 * @param startedAt the start time of the instance, according to its own clock
 * @param load the load of its machine as a percentage of all processors, or -1 if unknown
 */
public record Candidate(ProcessId process, int priority, long knowledge, Instant startedAt, int load) {}
