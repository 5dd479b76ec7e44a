/** Finds annotated methods and intercepts their calls. Start at {@code AnnotatedMethodAdvisor}. */
@NullMarked
package io.coordination.spring.method.internal.advice;

import org.jspecify.annotations.NullMarked;
