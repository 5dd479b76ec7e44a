/** Compares the numbers of permits between instances. */
@NullMarked
package io.coordination.spring.permits;

import org.jspecify.annotations.NullMarked;
