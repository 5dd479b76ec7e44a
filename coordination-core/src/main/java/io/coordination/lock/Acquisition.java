package io.coordination.lock;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The holder of a lock in this instance, or one of its waiters.
 *
 * @param thread the thread that requested the lock; {@code null} if that thread did not block, and is therefore
 *     unrelated to the work
 * @param holds true for the holder, and false for a waiter
 * @param age how long the lock has been held or awaited
 */
public record Acquisition(Holder holder, @Nullable Thread thread, boolean holds, Duration age) {}
