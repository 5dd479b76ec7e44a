/** The node id, the cluster and the links of this instance. Start at {@code LocalInstance}. */
@NullMarked
package io.coordination.spring.autoconfigure.internal.instance;

import org.jspecify.annotations.NullMarked;
