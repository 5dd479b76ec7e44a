/** Parts of messaging that the starter uses. Not for applications: any release may change them. */
@NullMarked
package io.coordination.causal.internal;

import org.jspecify.annotations.NullMarked;
