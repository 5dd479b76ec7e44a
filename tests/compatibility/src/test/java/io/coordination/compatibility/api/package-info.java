/** Compares the API and the dependencies with those of the latest release. */
@NullMarked
package io.coordination.compatibility.api;

import org.jspecify.annotations.NullMarked;
