/** Types that all parts share: the id of a process, transactions, and the root of the exceptions. */
@NullMarked
package io.coordination;

import org.jspecify.annotations.NullMarked;
