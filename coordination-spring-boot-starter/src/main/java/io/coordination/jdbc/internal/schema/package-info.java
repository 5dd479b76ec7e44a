/** The tables of each feature: their status, format, location, creation and changes. Start at {@code TableSet}. */
@NullMarked
package io.coordination.jdbc.internal.schema;

import org.jspecify.annotations.NullMarked;
