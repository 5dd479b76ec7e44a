/** An application that also starts without Jackson. */
@NullMarked
package io.coordination.stack.small;

import org.jspecify.annotations.NullMarked;
