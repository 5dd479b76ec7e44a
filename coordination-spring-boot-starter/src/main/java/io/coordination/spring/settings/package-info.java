/** Parses user-supplied settings from properties, environment variables and annotations. */
@NullMarked
package io.coordination.spring.settings;

import org.jspecify.annotations.NullMarked;
