/** Internals of durable topics. Not for applications: any release may change them. */
@NullMarked
package io.coordination.durable.internal;

import org.jspecify.annotations.NullMarked;
