/** A busy printer, which shows the queue of operations with its priorities and dependencies. */
@NullMarked
package io.coordination.sample.printer;

import org.jspecify.annotations.NullMarked;
