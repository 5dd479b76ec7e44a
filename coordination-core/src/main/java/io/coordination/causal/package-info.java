/**
 * Messages between processes in causal order.
 *
 * <p>On the sending side, a message passes through {@code PeerSynchronizer}, {@code PublicationQueue},
 * {@code Broadcast}, {@code MessageTransmitter}, {@code EffectRunner}. On the receiving side, it passes through
 * {@code MessageReceiver}, {@code PeerSynchronizer}, {@code Broadcast}, {@code IncomingMessageHandler},
 * {@code DeliveryTracker}, {@code EffectRunner}, {@code SubscriberQueues}, {@code SubscriberQueue},
 * {@code HandlerCall}.
 *
 * <p>In a Spring application, a bean of your own replaces the starter's synchronizer, {@code Inbox}, {@code Outbox},
 * {@code KeptDeadLetters}, {@code MessageMeters}, {@code MessageHistory} or {@code MessagesView}. Of several
 * synchronizers, the primary one gets the listeners. {@code MessageObserver} beans are notified of each step.
 */
@NullMarked
package io.coordination.causal;

import org.jspecify.annotations.NullMarked;
