/** Test support for applications: crashes a durable operation at a chosen step, and recovers it. */
@NullMarked
package io.coordination.test.crash;

import org.jspecify.annotations.NullMarked;
