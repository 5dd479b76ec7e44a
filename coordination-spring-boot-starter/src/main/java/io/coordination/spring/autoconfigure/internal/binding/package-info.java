/** Strict binding of properties. Start at {@code StrictBindHandlerAdvisor}. */
@NullMarked
package io.coordination.spring.autoconfigure.internal.binding;

import org.jspecify.annotations.NullMarked;
