/** Durable operations beside their peers, and their recovery after a kill. Begin reading at {@code RecoverySuite}. */
@NullMarked
package io.coordination.benchmarks.recovery;

import org.jspecify.annotations.NullMarked;
