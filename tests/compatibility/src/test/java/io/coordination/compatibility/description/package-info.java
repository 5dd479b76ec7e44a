/** What applications can rely on beside the types of the API: {@code description.txt} of each release has it, a line each. */
@NullMarked
package io.coordination.compatibility.description;

import org.jspecify.annotations.NullMarked;
