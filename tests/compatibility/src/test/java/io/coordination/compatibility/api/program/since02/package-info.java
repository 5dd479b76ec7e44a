/** Client code that uses the public API added in release 0.2. It must never be changed to make a build pass. */
@NullMarked
package io.coordination.compatibility.api.program.since02;

import org.jspecify.annotations.NullMarked;
