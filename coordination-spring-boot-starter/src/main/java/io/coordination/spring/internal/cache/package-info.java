/**
 * Connects Spring's caches and transactions to {@code io.coordination.cache.internal}. Start reading at {@code
 * CoordinatedCaches}, then {@code CoordinatedCache}. Not for applications.
 *
 * <p>A rollback evicts on other instances only if work may have been committed separately: the method has used
 * {@code REQUIRES_NEW} or {@code beforeInvocation}, ran asynchronously, or has rolled back without an exception. If the
 * reply to a commit is lost, the keys are evicted, or the cache is cleared if Spring has not evaluated them. An
 * eviction through a custom class, or a direct one in an R2DBC transaction, applies at once and is repeated after the
 * commit.
 *
 * <p>Startup fails for an undeclared cache of an unknown provider (behind JCache it counts as local), a JCache or
 * Ehcache with a writer, an injected cache bean whose declared class cannot be proxied, the AspectJ mode, a subclass of
 * {@code CacheInterceptor}, and an instance without links unless the store is {@code local}. If such a cache appears
 * later, a warning is logged, and each read is a miss. A manager can be injected by its class, unless that is final.
 */
@NullMarked
package io.coordination.spring.internal.cache;

import org.jspecify.annotations.NullMarked;
