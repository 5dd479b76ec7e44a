/** The parts that the Actuator endpoints and the dashboard share. */
@NullMarked
package io.coordination.spring.internal.monitoring;

import org.jspecify.annotations.NullMarked;
