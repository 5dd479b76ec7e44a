/** The annotations of the starter. */
@NullMarked
package io.coordination.annotation;

import org.jspecify.annotations.NullMarked;
