package io.coordination.connection;

import io.coordination.ProcessId;
import java.time.Duration;

/**
 * The state of a connection, as known to this instance.
 *
 * @param owner the only process that can change the state
 * @param name the name, unique within its owner
 * @param state the last state that the owner reported
 * @param version the number of state changes
 * @param age the time since this instance received that state
 * @param isSuspected whether there is currently no link to the owner, so that the state may be stale
 */
public record ConnectionStatus(
        ProcessId owner, String name, ConnectionState state, long version, Duration age, boolean isSuspected) {}
