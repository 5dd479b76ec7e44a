/** Selects the databases or Redis, and creates tables. */
@NullMarked
package io.coordination.spring.internal.store;

import org.jspecify.annotations.NullMarked;
