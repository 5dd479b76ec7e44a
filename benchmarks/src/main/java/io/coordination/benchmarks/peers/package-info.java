/**
 * Compares locks between instances with those of ZooKeeper, Redis and Hazelcast, and with a bare round trip. Start
 * reading at {@code PeersSuite}.
 */
@NullMarked
package io.coordination.benchmarks.peers;

import org.jspecify.annotations.NullMarked;
