/** Starts and stops the features, and knows which of them are in use. */
@NullMarked
package io.coordination.spring.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
