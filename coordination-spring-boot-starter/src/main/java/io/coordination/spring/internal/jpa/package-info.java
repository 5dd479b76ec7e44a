/**
 * Re-reads or discards the data that a thread cached before it acquired a lock. Start reading at
 * {@code HibernateSessionRefresher}. Not for applications: any release may change it.
 */
@NullMarked
package io.coordination.spring.internal.jpa;

import org.jspecify.annotations.NullMarked;
