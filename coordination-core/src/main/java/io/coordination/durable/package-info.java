/**
 * Listeners of durable topics, which read their messages from a log in the application's database. A publisher wakes
 * the other instances over its links. Without links, they find a message within a second, by polling.
 *
 * <p>A message is also written to the outbox and broadcast while a receiver may need that: a listener that is not
 * registered, an instance that does not read this log, or one that is starting, silent or not linked to the publisher.
 * See {@code Waivers}. Without the log's tables, only the outbox is used, and listeners have no backlog.
 */
@NullMarked
package io.coordination.durable;

import org.jspecify.annotations.NullMarked;
