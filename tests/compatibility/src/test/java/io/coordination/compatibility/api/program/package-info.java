/**
 * A program that uses the whole public API of release 0.1, as applications do. It must never be changed to make a build
 * pass: a change that breaks this program also breaks existing applications.
 */
@NullMarked
package io.coordination.compatibility.api.program;

import org.jspecify.annotations.NullMarked;
