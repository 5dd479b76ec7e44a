/** The dashboard that shows all instances. */
@NullMarked
package io.coordination.spring.page;

import org.jspecify.annotations.NullMarked;
