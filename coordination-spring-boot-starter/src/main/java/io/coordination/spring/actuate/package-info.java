/** The Actuator endpoints and the health indicator. */
@NullMarked
package io.coordination.spring.actuate;

import org.jspecify.annotations.NullMarked;
