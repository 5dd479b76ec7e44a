/** Lets locked work see the data that the previous holder committed, and warns where that is not possible. */
@NullMarked
package io.coordination.spring.fresh;

import org.jspecify.annotations.NullMarked;
