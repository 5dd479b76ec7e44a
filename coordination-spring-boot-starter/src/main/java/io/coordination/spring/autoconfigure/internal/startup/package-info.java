/** Conditions, version checks, failure analysis and hints for native images. */
@NullMarked
package io.coordination.spring.autoconfigure.internal.startup;

import org.jspecify.annotations.NullMarked;
