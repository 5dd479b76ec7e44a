/** Validates annotated methods, and passes their calls to the features. */
@NullMarked
package io.coordination.spring.internal.advice;

import org.jspecify.annotations.NullMarked;
