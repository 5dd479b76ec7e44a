/**
 * Messages between processes in causal order.
 *
 * <p>On the sending side, a message passes through {@code PeerSynchronizer}, {@code Publications}, {@code Broadcast},
 * {@code MessageTransmitter}, {@code EffectRunner}. On the receiving side, it passes through {@code MessageReceiver},
 * {@code PeerSynchronizer}, {@code Broadcast}, {@code Arrivals}, {@code Deliveries}, {@code EffectRunner},
 * {@code SubscriberQueues}, {@code SubscriberQueue}, {@code HandlerCall}.
 */
@NullMarked
package io.coordination.causal;

import org.jspecify.annotations.NullMarked;
