/** Leases and their queues in the lock table. Start at {@code LeaseProtocol}. */
@NullMarked
package io.coordination.jdbc.internal.lock;

import org.jspecify.annotations.NullMarked;
