/** One page about all instances. */
@NullMarked
package io.coordination.spring.page;

import org.jspecify.annotations.NullMarked;
