/**
 * Connects Spring's caches and transactions to {@code io.coordination.cache.internal}. Start reading at {@code
 * CoordinatedCaches}, then {@code CoordinatedCache}. Not for applications.
 */
@NullMarked
package io.coordination.spring.internal.cache;

import org.jspecify.annotations.NullMarked;
