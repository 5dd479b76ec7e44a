/** Methods that run under a lock, as a job or on the leader. Start at {@code LockedMethod}. */
@NullMarked
package io.coordination.spring.method.internal.lock;

import org.jspecify.annotations.NullMarked;
