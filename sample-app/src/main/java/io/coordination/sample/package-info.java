/** A box office that sells seats to many concurrent buyers, with and without a lock. */
@NullMarked
package io.coordination.sample;

import org.jspecify.annotations.NullMarked;
