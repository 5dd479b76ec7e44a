/** Reads settings as people type them, in properties, environment variables and annotations. */
@NullMarked
package io.coordination.spring.settings;

import org.jspecify.annotations.NullMarked;
