/** Starts the real databases and the Redis servers of the tests. */
@NullMarked
package io.coordination.support.server;

import org.jspecify.annotations.NullMarked;
