/** The addresses of the instances, and an HTTP client that queries all of them. */
@NullMarked
package io.coordination.sample.instance;

import org.jspecify.annotations.NullMarked;
