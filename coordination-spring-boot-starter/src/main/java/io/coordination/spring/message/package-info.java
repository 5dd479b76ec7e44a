/** Codecs for the payloads of messages between instances. */
@NullMarked
package io.coordination.spring.message;

import org.jspecify.annotations.NullMarked;
