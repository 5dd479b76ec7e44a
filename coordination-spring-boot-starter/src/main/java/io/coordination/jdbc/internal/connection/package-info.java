/** The only package that opens, borrows and returns connections. Start at {@code Database}. */
@NullMarked
package io.coordination.jdbc.internal.connection;

import org.jspecify.annotations.NullMarked;
