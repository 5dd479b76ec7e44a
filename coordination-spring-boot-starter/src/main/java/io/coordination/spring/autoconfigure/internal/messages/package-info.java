/** Registers and checks listeners, and cleans up their inbox. */
@NullMarked
package io.coordination.spring.autoconfigure.internal.messages;

import org.jspecify.annotations.NullMarked;
