/** The web configuration: security headers, error responses and the STOMP broker. */
@NullMarked
package io.coordination.sample.page;

import org.jspecify.annotations.NullMarked;
