/** Purchases: durable operations of several steps, which are undone if a step fails or the instance dies. */
@NullMarked
package io.coordination.sample.purchase;

import org.jspecify.annotations.NullMarked;
