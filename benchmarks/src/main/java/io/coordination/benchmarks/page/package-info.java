/** Benchmarks of the status page that shows all instances. */
@NullMarked
package io.coordination.benchmarks.page;

import org.jspecify.annotations.NullMarked;
