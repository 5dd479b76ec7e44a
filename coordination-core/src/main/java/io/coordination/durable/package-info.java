/** Listeners of durable topics, which read their messages from a log in the application's database. */
@NullMarked
package io.coordination.durable;

import org.jspecify.annotations.NullMarked;
