/** Client code that uses the public API added in release 0.5. It must never be changed to make a build pass. */
@NullMarked
package io.coordination.compatibility.api.program.since05;

import org.jspecify.annotations.NullMarked;
