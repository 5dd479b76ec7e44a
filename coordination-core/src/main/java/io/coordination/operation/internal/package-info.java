/** Parts of operations that other packages use. Not for applications: any release may change them. */
@NullMarked
package io.coordination.operation.internal;

import org.jspecify.annotations.NullMarked;
