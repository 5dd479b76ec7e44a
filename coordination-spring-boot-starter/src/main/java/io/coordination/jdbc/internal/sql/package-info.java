/** The text and the parameters of statements, which the dialects complete. Nothing here uses a connection. */
@NullMarked
package io.coordination.jdbc.internal.sql;

import org.jspecify.annotations.NullMarked;
