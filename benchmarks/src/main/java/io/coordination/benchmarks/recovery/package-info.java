/**
 * Compares durable operations with competing libraries, and measures their recovery after a kill. Start reading at
 * {@code RecoverySuite}.
 */
@NullMarked
package io.coordination.benchmarks.recovery;

import org.jspecify.annotations.NullMarked;
