package io.coordination.lock;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The holder of a lock in this instance, or one of its waiters.
 *
 * @param thread that asked for it; null if that thread did not block, and so says nothing about the work
 * @param age for how long it has held or waited
 */
public record Acquisition(Holder holder, @Nullable Thread thread, boolean holds, Duration age) {}
