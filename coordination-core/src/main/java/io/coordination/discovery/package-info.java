/** Lets the instances of an application discover each other through the store that holds their locks. */
@NullMarked
package io.coordination.discovery;

import org.jspecify.annotations.NullMarked;
