/** The cleanup of the inbox table. */
@NullMarked
package io.coordination.jdbc.internal.inbox;

import org.jspecify.annotations.NullMarked;
