/** The only package in the core module that reads clocks and starts threads. */
@NullMarked
package io.coordination.runtime;

import org.jspecify.annotations.NullMarked;
