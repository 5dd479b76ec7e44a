/**
 * Messaging between the processes of a cluster over mutually authenticated links. Start reading at {@code Channel},
 * then {@code Link}.
 */
@NullMarked
package io.coordination.channel;

import org.jspecify.annotations.NullMarked;
