/** Carries traces and the context of the application along with messages and rollbacks. */
@NullMarked
package io.coordination.spring.internal.context;

import org.jspecify.annotations.NullMarked;
