/** The auto-configurations and their configuration properties. */
@NullMarked
package io.coordination.spring.autoconfigure;

import org.jspecify.annotations.NullMarked;
