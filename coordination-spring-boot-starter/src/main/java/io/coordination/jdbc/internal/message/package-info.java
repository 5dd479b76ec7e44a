/** The statements for durable topics, the outbox and the inbox. */
@NullMarked
package io.coordination.jdbc.internal.message;

import org.jspecify.annotations.NullMarked;
