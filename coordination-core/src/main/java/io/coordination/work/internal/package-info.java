/**
 * What messages and durable operations share: headers, context, and the checks of their values. Not for applications.
 */
@NullMarked
package io.coordination.work.internal;

import org.jspecify.annotations.NullMarked;
