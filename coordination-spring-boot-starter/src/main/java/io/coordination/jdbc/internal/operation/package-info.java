/** The statements for the journal of durable operations. */
@NullMarked
package io.coordination.jdbc.internal.operation;

import org.jspecify.annotations.NullMarked;
