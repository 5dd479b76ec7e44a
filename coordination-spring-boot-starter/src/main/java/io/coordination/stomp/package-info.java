/**
 * Links between instances, using STOMP 1.2 over WebSocket. Start reading at {@code StompTransport}. The wire format is
 * described in {@code tests/compatibility/FORMATS.md}.
 */
@NullMarked
package io.coordination.stomp;

import org.jspecify.annotations.NullMarked;
