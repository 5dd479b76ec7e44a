/** A question that its answer overtakes, which shows how vector clocks restore the causal order. */
@NullMarked
package io.coordination.sample.conversation;

import org.jspecify.annotations.NullMarked;
