/** Parts of locks that the starter uses. Not for applications: any release may change them. */
@NullMarked
package io.coordination.lock.internal;

import org.jspecify.annotations.NullMarked;
