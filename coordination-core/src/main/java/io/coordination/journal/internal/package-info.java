/** Parts of durable operations that the starter uses. Not for applications: any release may change them. */
@NullMarked
package io.coordination.journal.internal;

import org.jspecify.annotations.NullMarked;
