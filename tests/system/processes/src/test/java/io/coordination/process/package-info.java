/**
 * Tests instances as separate processes under load and faults: killed, paused, restarted and disconnected.
 * {@code Instance} is one such process, {@code Cluster} starts three of them, and {@code History} checks the events
 * that they report.
 */
@NullMarked
package io.coordination.process;

import org.jspecify.annotations.NullMarked;
