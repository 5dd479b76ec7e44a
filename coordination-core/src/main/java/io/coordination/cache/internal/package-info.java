/**
 * Keeps the caches of several instances free of stale entries. Not for applications.
 *
 * <p>Three state machines hold the rules. {@code UnitOfWork} decides when a change takes effect, {@code
 * EvictionHistory} which values may be stored, and {@code EvictionProtocol} what other instances must evict. {@code
 * CacheCoordinator} applies their decisions to the caches.
 */
@NullMarked
package io.coordination.cache.internal;

import org.jspecify.annotations.NullMarked;
