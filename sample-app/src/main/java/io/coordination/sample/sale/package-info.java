/** Reserves and sells seats by check-then-act, with and without a lock. */
@NullMarked
package io.coordination.sample.sale;

import org.jspecify.annotations.NullMarked;
