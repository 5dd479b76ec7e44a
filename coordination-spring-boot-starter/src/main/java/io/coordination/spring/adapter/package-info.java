/** The interfaces of ShedLock and Spring Integration, on leases. */
@NullMarked
package io.coordination.spring.adapter;

import org.jspecify.annotations.NullMarked;
