/** The only package that knows the names, SQL states, drivers and special syntax of databases. Start at {@code Dialect}. */
@NullMarked
package io.coordination.jdbc.internal.dialect;

import org.jspecify.annotations.NullMarked;
