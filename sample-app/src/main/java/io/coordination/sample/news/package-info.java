/** News of seat changes, which each instance publishes to all instances. */
@NullMarked
package io.coordination.sample.news;

import org.jspecify.annotations.NullMarked;
