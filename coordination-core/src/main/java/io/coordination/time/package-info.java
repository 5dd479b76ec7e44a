/**
 * Time abstractions: clock readings, the hybrid clock used for ordering, and the interfaces that supply time and
 * scheduling.
 */
@NullMarked
package io.coordination.time;

import org.jspecify.annotations.NullMarked;
