/**
 * TLS with pinned keys, based on the JDK's engine and independent of sockets. Used internally by the links between
 * instances.
 */
@NullMarked
package io.coordination.tls;

import org.jspecify.annotations.NullMarked;
