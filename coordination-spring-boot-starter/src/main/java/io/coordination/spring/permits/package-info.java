/** Compares permit limits between instances. */
@NullMarked
package io.coordination.spring.permits;

import org.jspecify.annotations.NullMarked;
