/**
 * Ensures that code running under a lock sees the data committed by the previous holder, and warns where that is not
 * possible.
 */
@NullMarked
package io.coordination.spring.fresh;

import org.jspecify.annotations.NullMarked;
