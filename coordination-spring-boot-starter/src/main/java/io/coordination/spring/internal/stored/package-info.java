/** Finds stored work of which the configuration of this instance knows nothing. */
@NullMarked
package io.coordination.spring.internal.stored;

import org.jspecify.annotations.NullMarked;
