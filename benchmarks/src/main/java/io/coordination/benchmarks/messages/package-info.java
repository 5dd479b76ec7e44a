/**
 * Benchmarks for broadcasting to all other instances: in causal order, over raw links, and with JGroups. The entry
 * point is {@code MessagesSuite}.
 */
@NullMarked
package io.coordination.benchmarks.messages;

import org.jspecify.annotations.NullMarked;
