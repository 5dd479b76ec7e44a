/** Programs that were written for a released state: they compile and run with every later one. */
@NullMarked
package io.coordination.compatibility.api;

import org.jspecify.annotations.NullMarked;
