/**
 * The dashboard that shows all instances. Start at {@code CoordinationPageEndpoint}.
 *
 * <p>Programs read the {@code Overview} as JSON, with {@code ?search=} for a search and {@code ?job=} for the history
 * of a job. To run an action, they post an action object of that JSON to the same address.
 *
 * <p>The access to the endpoint also applies to requests from other instances: with {@code read-only} an instance
 * refuses their actions, and with {@code none} it does not respond. Pauses, and actions on durable topics, timers and
 * stuck operations, change shared data, so they affect a read-only instance too.
 */
@NullMarked
package io.coordination.spring.page;

import org.jspecify.annotations.NullMarked;
