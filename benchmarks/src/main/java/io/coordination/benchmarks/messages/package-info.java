/**
 * Benchmarks for broadcasting to all other instances: in causal order, over bare links, and with JGroups. The entry
 * point is {@code MessagesSuite}.
 */
@NullMarked
package io.coordination.benchmarks.messages;

import org.jspecify.annotations.NullMarked;
