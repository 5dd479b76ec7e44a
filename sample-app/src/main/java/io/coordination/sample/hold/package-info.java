/** A demo that holds the lock of a seat long enough to be seen on the page. */
@NullMarked
package io.coordination.sample.hold;

import org.jspecify.annotations.NullMarked;
