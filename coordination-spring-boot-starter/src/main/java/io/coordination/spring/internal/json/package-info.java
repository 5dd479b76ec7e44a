/** Writes and reads the JSON of payloads, arguments and results with Jackson 2 or 3, and finds what it would lose. */
@NullMarked
package io.coordination.spring.internal.json;

import org.jspecify.annotations.NullMarked;
