/** Reads the transactions that methods declare. Not for applications: any release may change it. */
@NullMarked
package io.coordination.spring.internal.transaction;

import org.jspecify.annotations.NullMarked;
