package io.coordination.durable.internal;

import io.coordination.durable.ListenerName;

/** A gap that the stored cursors of a listener may pass. */
public record UnsavedGap(ListenerName listener, String node, Gap gap) {}
