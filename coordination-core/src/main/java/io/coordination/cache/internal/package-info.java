/**
 * Keeps the caches of several instances free of stale entries. Not for applications.
 *
 * <p>Three state machines hold the rules. {@code UnitOfWork} decides when a change takes effect, {@code
 * EvictionHistory} which values may be stored, and {@code EvictionProtocol} what other instances must evict. {@code
 * CacheCoordinator} applies their decisions to the caches.
 *
 * <p>While another instance is unreachable or names other caches, or the store is down, local caches are cleared every
 * 5 s, and each shared eviction is repeated after 8 s. A listed voter that stays down counts as unreachable. After an
 * instance has disappeared, local caches are cleared again after 20 s, 80 s, 320 s and so on, until its id returns. A
 * normal shutdown clears nothing. An eviction for a key structure that this instance does not use clears the cache.
 *
 * <p>Three kinds of stale shared entries stay until they expire: one from an overlapping load, while an instance names
 * other caches or is cut off from both the others and the store; one that an unreachable instance loads from another
 * entry while both are being evicted; and one whose eviction is lost in a crash that no instance notices.
 */
@NullMarked
package io.coordination.cache.internal;

import org.jspecify.annotations.NullMarked;
