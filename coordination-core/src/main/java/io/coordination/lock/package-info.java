/**
 * Leases on named resources, and the fencing tokens that protect data when a lease ends unnoticed.
 *
 * <p>Applications use {@link io.coordination.lock.DistributedLockManager}. A {@link io.coordination.lock.LeaseStore}
 * grants the leases.
 */
@NullMarked
package io.coordination.lock;

import org.jspecify.annotations.NullMarked;
