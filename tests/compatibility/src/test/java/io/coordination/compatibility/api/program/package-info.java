/**
 * A program that uses the whole public API of release 0.1, as applications do. It never changes to make a build pass: what
 * it cannot do any more, other programs cannot do either.
 */
@NullMarked
package io.coordination.compatibility.api.program;

import org.jspecify.annotations.NullMarked;
