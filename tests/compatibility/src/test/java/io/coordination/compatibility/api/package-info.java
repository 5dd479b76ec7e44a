/** Verifies that programs written for a release compile and run with every later version. */
@NullMarked
package io.coordination.compatibility.api;

import org.jspecify.annotations.NullMarked;
