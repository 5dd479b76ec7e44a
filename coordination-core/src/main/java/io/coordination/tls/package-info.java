/** The JDK's TLS without sockets, with pinned keys. Internal: links between copies use it. */
@NullMarked
package io.coordination.tls;

import org.jspecify.annotations.NullMarked;
