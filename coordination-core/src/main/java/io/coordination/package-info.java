/** Types shared by all parts of the library: the process id, the transaction abstraction, and the base exception. */
@NullMarked
package io.coordination;

import org.jspecify.annotations.NullMarked;
