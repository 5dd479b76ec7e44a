/** The tables of durable operations. Start at {@code JournalTables}. */
@NullMarked
package io.coordination.jdbc.internal.journal;

import org.jspecify.annotations.NullMarked;
