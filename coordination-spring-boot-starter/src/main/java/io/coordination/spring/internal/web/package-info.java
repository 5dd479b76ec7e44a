/** The responses to web requests that fail on a busy lock, a full queue or an unavailable store. */
@NullMarked
package io.coordination.spring.internal.web;

import org.jspecify.annotations.NullMarked;
