package io.coordination.spring.event;

import io.coordination.state.TransitionRecord;

/**
 * Application event published when a state has changed. Events are published in the order of the changes. Listeners may
 * block.
 *
 * @param name the name of the state manager
 */
public record StateChanged(String name, String definition, TransitionRecord<?> transition) {}
