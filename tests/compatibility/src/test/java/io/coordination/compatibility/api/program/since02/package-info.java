/** The part of the program that uses what release 0.2 added to the public API. It never changes to make a build pass. */
@NullMarked
package io.coordination.compatibility.api.program.since02;

import org.jspecify.annotations.NullMarked;
