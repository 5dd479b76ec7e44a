/** The rush: a load test in which many buyers request the same seats over HTTP. */
@NullMarked
package io.coordination.sample.rush;

import org.jspecify.annotations.NullMarked;
