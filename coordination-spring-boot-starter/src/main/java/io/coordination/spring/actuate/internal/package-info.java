/** The problems of stored work, which both the health indicator and the dashboard report. */
@NullMarked
package io.coordination.spring.actuate.internal;

import org.jspecify.annotations.NullMarked;
