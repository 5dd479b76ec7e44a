/** The identity of this instance, and its links to the others. */
@NullMarked
package io.coordination.spring.internal.link;

import org.jspecify.annotations.NullMarked;
