/** Reads the annotations, signatures and names of methods. */
@NullMarked
package io.coordination.spring.method.internal.declaration;

import org.jspecify.annotations.NullMarked;
