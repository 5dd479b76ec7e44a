/**
 * Shares connection states among all instances. Start reading at
 * {@link io.coordination.connection.ConnectionStateSynchronizer}.
 */
@NullMarked
package io.coordination.connection;

import org.jspecify.annotations.NullMarked;
