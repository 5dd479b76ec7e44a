/** Parts of leader election that only the starter uses. Not for applications: any release may change it. */
@NullMarked
package io.coordination.election.internal;

import org.jspecify.annotations.NullMarked;
