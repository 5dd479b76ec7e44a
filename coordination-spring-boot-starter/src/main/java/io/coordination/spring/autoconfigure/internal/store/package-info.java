/** Selects the data sources and Redis connections of the stores, and prepares their tables. */
@NullMarked
package io.coordination.spring.autoconfigure.internal.store;

import org.jspecify.annotations.NullMarked;
