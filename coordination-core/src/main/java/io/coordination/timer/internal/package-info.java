/**
 * The implementation of timers. A timer is a row in a {@link io.coordination.timer.internal.TimerStore}, and the
 * transaction that deletes the row decides whether it fires or is cancelled. Everything else only decides when an
 * instance looks for due rows. All times are microseconds since 1970 by the database's clock.
 *
 * <p>One instance fires at a time. If it is paused just then, the others continue when the database ends its
 * transaction, after 5 s. H2 does not end it.
 */
@NullMarked
package io.coordination.timer.internal;

import org.jspecify.annotations.NullMarked;
