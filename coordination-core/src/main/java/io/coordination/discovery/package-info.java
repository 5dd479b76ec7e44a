/** Identical copies of an application find each other in the store that keeps their locks. */
@NullMarked
package io.coordination.discovery;

import org.jspecify.annotations.NullMarked;
