/** Finds annotations, and reads their attributes and expressions. */
@NullMarked
package io.coordination.spring.internal.annotation;

import org.jspecify.annotations.NullMarked;
