/** Fencing tokens, and other numbers that only rise, in the transactions of the application. */
@NullMarked
package io.coordination.jdbc.internal.fence;

import org.jspecify.annotations.NullMarked;
