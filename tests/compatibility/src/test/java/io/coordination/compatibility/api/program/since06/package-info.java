/** Client code that uses the public API added in release 0.6. It must never be changed to make a build pass. */
@NullMarked
package io.coordination.compatibility.api.program.since06;

import org.jspecify.annotations.NullMarked;
