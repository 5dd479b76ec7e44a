/** An application that uses each part of the starter. */
@NullMarked
package io.coordination.stack.shop;

import org.jspecify.annotations.NullMarked;
