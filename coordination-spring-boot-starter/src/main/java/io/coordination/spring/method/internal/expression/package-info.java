/** Evaluates the expressions of keys and ids, and converts their values to text. */
@NullMarked
package io.coordination.spring.method.internal.expression;

import org.jspecify.annotations.NullMarked;
