/** Warnings at startup about annotations that have no effect. */
@NullMarked
package io.coordination.spring.method.internal.mistake;

import org.jspecify.annotations.NullMarked;
